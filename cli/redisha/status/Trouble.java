package redisha.status;

import java.util.Set;

/**
 * A state that the release is in.
 *
 * @param details what was seen where, each a sentence
 * @param fixes commands to paste, one after the other
 */
public record Trouble(State state, Set<String> details, Set<String> fixes) {}
