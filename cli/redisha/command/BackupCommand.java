package redisha.command;

import static redisha.command.Options.flag;
import static redisha.command.Options.single;

import java.nio.file.Path;
import java.util.List;
import redisha.backup.Backup;
import redisha.backup.Dialog;
import redisha.backup.StoredBackups;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LiveRelease;
import redisha.redis.Await;
import redisha.report.Table;

/** {@code redisha backup}: the data of a release as a file on this machine, or the list of its backups. */
final class BackupCommand extends DataCommand {
    private Path file;
    private String member = "";
    private boolean list;

    BackupCommand(Environment environment) {
        super(
                environment,
                "",
                "  redisha backup cache -n redis --to dump.rdb",
                "  redisha backup cache -n redis --list",
                "",
                "Takes a dump from a replica that is in sync, or else from the master, and checks it. Clients keep"
                        + " writing. For scheduled backups, see 'redisha explain backup'.");
        add(single(Path.class, given -> file = given, "--to")
                .paramLabel("FILE")
                .description("Write a plain RDB file. It must not exist yet."));
        add(single(String.class, given -> member = given, "--member")
                .paramLabel("POD")
                .description("With --to: take the data of this member, also if there is no master or more than one."));
        add(flag(given -> list = given, "--list")
                .description("List the scheduled backups, and the set-aside copies on the members' volumes."));
    }

    @Override
    public Integer call() {
        if (list == (file != null)) {
            throw new UserError("backup needs either --to FILE or --list", "Give one of them.");
        }
        if (list && !member.isEmpty()) {
            throw new UserError("--member belongs to --to", "Leave it out: --list shows all members.");
        }
        if (list) {
            return withRelease(this::list);
        }
        Backup.checkTarget(file);
        return withRelease((client, release) ->
                new Backup(client, release, this, new Await(environment.nanos())).to(file, member));
    }

    private void list(NamespaceClient client, LiveRelease release) {
        try (StoredBackups backups = new StoredBackups(client, release, this, new Await(environment.nanos()))) {
            List<StoredBackups.Entry> entries = backups.list();
            Table table = new Table("name", "time", "size", "where");
            entries.forEach(entry -> table.add(
                    entry.name(),
                    entry.time(),
                    Dialog.size(entry.size()),
                    entry.member().isEmpty() ? "store" : entry.member()));
            say(entries.isEmpty() ? "No backups found." : table.toString().stripTrailing());
        }
    }
}
