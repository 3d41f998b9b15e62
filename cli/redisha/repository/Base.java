package redisha.repository;

/** What a change is compared with, or why there is no such thing. */
public sealed interface Base extends AutoCloseable permits BaseCommit, Base.Missing {
    /**
     * @param reason a clause
     * @param remedy a sentence
     */
    record Missing(String reason, String remedy) implements Base {}

    @Override
    default void close() {}
}
