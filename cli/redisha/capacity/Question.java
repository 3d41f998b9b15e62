package redisha.capacity;

/** What is asked of a cluster, named as on the command line. */
public enum Question {
    install("Install", "fit"),
    rollout("Rollout", "fit"),
    survive("Node loss", "survive");

    private final String title;
    private final String verb;

    Question(String title, String verb) {
        this.title = title;
        this.verb = verb;
    }

    public String title() {
        return title;
    }

    /** {@code fits}, after a subject. */
    public String answer(Fit verdict) {
        return switch (verdict) {
            case FITS -> verb + "s";
            case LUCK -> "depends on luck";
            case DOES_NOT_FIT -> "does not " + verb;
        };
    }
}
