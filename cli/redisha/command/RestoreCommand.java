package redisha.command;

import static redisha.command.Options.flag;
import static redisha.command.Options.single;

import java.nio.file.Path;
import redisha.backup.Restore;
import redisha.finding.UserError;
import redisha.redis.Await;

/** {@code redisha restore}: replaces the data of a running release with a backup. */
final class RestoreCommand extends DataCommand {
    private Path file;
    private String backup;
    private String member = "";

    RestoreCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha restore cache -n redis --from dump.rdb",
                "  redisha restore cache -n redis --from-backup latest",
                "",
                "Checks the dump, its version, memory and disks, says what will be replaced, and asks. The present"
                        + " data is kept, so the restore can be undone. The master restarts. After an interruption the"
                        + " release has all of the old data or all of the new.");
        add(single(Path.class, given -> file = given, "--from")
                .paramLabel("FILE")
                .description("An RDB file on this machine."));
        add(single(String.class, given -> backup = given, "--from-backup")
                .paramLabel("NAME")
                .description("A name from 'redisha backup --list', or 'latest' for the newest scheduled backup."));
        add(single(String.class, given -> member = given, "--member")
                .paramLabel("POD")
                .description("With --from-backup: the member whose volume has that backup."));
        add(flag(given -> yes = given, "--yes").description("Do not ask."));
    }

    @Override
    public Integer call() {
        if ((file == null) == (backup == null)) {
            throw new UserError("restore needs either --from FILE or --from-backup NAME", "Give one of them.");
        }
        if (file != null && !member.isEmpty()) {
            throw new UserError("--member belongs to --from-backup", "Leave it out: a file goes to the master.");
        }
        return withRelease((client, release) -> {
            Restore restore =
                    new Restore(client, release, this, new Await(environment.nanos()), environment.epochSeconds());
            if (file == null) {
                restore.fromBackup(backup, member);
            } else {
                restore.fromFile(file);
            }
        });
    }
}
