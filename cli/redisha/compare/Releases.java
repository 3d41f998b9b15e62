package redisha.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import redisha.repository.BaseCommit;

/** The releases that one command line stands for, today and in earlier commits. */
public interface Releases {
    /** Those of the input, and those around it, to which an earlier one may have moved. */
    List<Revision> now();

    /** Whether the user has asked about this file of today, which need not exist any more. */
    boolean isInput(Path file);

    List<Revision> in(BaseCommit commit);

    /** Why a release that the commit does not show may exist all the same, as a clause. */
    Optional<String> whyNotNew(Revision release, BaseCommit commit);
}
