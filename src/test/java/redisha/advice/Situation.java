package redisha.advice;

import java.util.List;
import java.util.function.Supplier;

/** What a user shows to redisha: manifests, values, or a release and a cluster. */
interface Situation {

    /** All that redisha says about it. */
    List<Complaint> check();

    /**
     * A finding, or a reason for Pending.
     *
     * @param place what it is about, which tells it from others with the same id
     * @param serious an error or a warning
     * @param followed one for each alternative in its advice that a program can apply
     */
    record Complaint(String id, String place, boolean serious, String text, Supplier<List<Followed>> followed) {}

    /** The situation after the user has done what the words say, and nothing else. */
    record Followed(String words, Situation after) {}
}
