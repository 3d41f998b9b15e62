package redisha.chart.translate;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Breaks the long lines of a Go template. The template writes the same text as before. */
public final class LineBreaks {
    /** Only a longer line is broken. */
    private static final int LIMIT = 160;

    /** Of the new lines; the rest is room for the marks that end them. */
    private static final int WIDTH = 140;

    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`|'(?:[^'\\\\]++|\\\\.)*+'";
    private static final String ACTION =
            "\\{\\{(?:- )?/\\*(?s:.*?)\\*/(?: -)?}}|\\{\\{(?:" + STRING + "|[^\"`'}]++)*+}}";

    /** An action, a line break, or a word of the text with the blanks after it. */
    private static final Pattern PIECE = Pattern.compile(ACTION + "|\n|(?:(?!\\{\\{)\\S){1,80}[^\\S\n]*|[^\\S\n]+");

    private static final Pattern TOKEN = Pattern.compile(STRING + "|[(|]|\\)[.\\w]*|[^\\s()|]+");
    private static final Pattern CHARACTER = Pattern.compile("\\\\(?:x..|u.{4}|U.{8}|[0-7]{3}|.)|.", Pattern.DOTALL);

    /** Each of their arguments gets a line, or each pair of a dict. */
    private static final Set<String> COLLECTIONS = Set.of("dict", "list", "and", "or");

    private final StringBuilder out = new StringBuilder();

    /** A word of an action, or terms in parentheses; then the text is the closing one, with the members after it. */
    private record Term(String text, List<Term> terms) {
        String flat() {
            return terms.isEmpty() ? text : "(" + LineBreaks.flat(terms) + text;
        }

        boolean isCollection() {
            return !terms.isEmpty() && COLLECTIONS.contains(terms.get(0).text());
        }
    }

    private LineBreaks() {}

    public static String added(String template) {
        LineBreaks breaks = new LineBreaks();
        List<String> line = new ArrayList<>();
        for (String piece : all(PIECE, template)) {
            if (piece.equals("\n")) {
                breaks.line(line);
                breaks.out.append('\n');
                line.clear();
            } else {
                line.add(piece);
            }
        }
        breaks.line(line);
        return breaks.out.toString();
    }

    private void line(List<String> pieces) {
        String whole = String.join("", pieces);
        if (whole.lines().allMatch(line -> line.length() <= LIMIT)) {
            out.append(whole);
            return;
        }
        int indentation = whole.length() - whole.stripLeading().length() + 4;
        for (String piece : pieces) {
            if (piece.startsWith("{{")) {
                action(piece, indentation);
            } else {
                if (!fits(piece) && !piece.isBlank() && !currentLine().endsWith("{")) {
                    continueText(indentation);
                }
                out.append(piece);
            }
        }
    }

    private void action(String action, int indentation) {
        boolean trims = action.startsWith("{{- ");
        String end = action.endsWith(" -}}") ? " -}}" : action.endsWith("*/}}") ? "}}" : " }}";
        String body = action.replaceAll("^\\{\\{(- )?|( -)?}}$", "").strip();
        boolean onNewLine = !currentLine().isBlank()
                && (body.matches("(?s)(if|range|with) .*")
                        || !fits(action) && currentLine().length() > WIDTH / 3);
        if (onNewLine && (trims || !Character.isWhitespace(out.charAt(out.length() - 1)))) {
            newLine(indentation);
            trims = true;
        } else if (onNewLine && !fits(action)) {
            continueText(indentation);
        }
        int inner = currentLine().isBlank() ? currentLine().length() + 4 : indentation;
        if (body.startsWith("/*")) {
            out.append(trims ? "{{- " : "{{");
            comment(body, inner - 4);
        } else {
            out.append(trims ? "{{- " : "{{ ");
            terms(parse(all(TOKEN, body).iterator(), new ArrayList<>()).terms(), inner);
        }
        out.append(end);
    }

    private void comment(String text, int indentation) {
        for (String word : text.split("(?<= )|(?<=\n)")) {
            if (!fits(word.strip())) {
                newLine(indentation);
            }
            out.append(word);
        }
    }

    /** Reads up to the closing parenthesis, or to the end. */
    private static Term parse(Iterator<String> tokens, List<Term> terms) {
        while (tokens.hasNext()) {
            String token = tokens.next();
            if (token.startsWith(")")) {
                return new Term(token, terms);
            }
            terms.add(token.equals("(") ? parse(tokens, new ArrayList<>()) : new Term(token, List.of()));
        }
        return new Term("", terms);
    }

    private void terms(List<Term> terms, int indentation) {
        boolean tooLong = !fits(flat(terms));
        int collection = -1;
        for (int i = 0; i < terms.size(); i++) {
            Term term = terms.get(i);
            collection = term.text().equals("|") ? -1 : collection;
            boolean isValue =
                    collection >= 0 && terms.get(collection).text().equals("dict") && (i - collection) % 2 == 0;
            if (tooLong && collection >= 0 && !isValue || i > 0 && needsNewLine(terms, i, indentation)) {
                newLine(indentation);
            } else if (i > 0) {
                out.append(' ');
            }
            term(term, Math.max(indentation, indentationOfLine() + 2));
            collection = collection < 0 && COLLECTIONS.contains(term.text()) ? i : collection;
        }
    }

    /** A collection opens where it stands, and so does a call that no line could hold. */
    private boolean needsNewLine(List<Term> terms, int index, int indentation) {
        Term term = terms.get(index);
        if (term.text().equals("|")) {
            return !fits(" | " + terms.get(index + 1).flat());
        }
        boolean opens = term.isCollection()
                || !term.terms().isEmpty() && indentation + term.flat().length() > WIDTH;
        return !fits(" " + (opens ? "(" + term.terms().get(0).flat() : term.flat()));
    }

    private void term(Term term, int indentation) {
        if (fits(term.flat())) {
            out.append(term.flat());
        } else if (term.terms().isEmpty()) {
            word(term.text(), indentation);
        } else {
            out.append('(');
            terms(term.terms(), indentation);
            if (currentLine().length() + term.text().length() > LIMIT - 15) {
                newLine(indentation);
            }
            out.append(term.text());
        }
    }

    /** A long string is printed from parts, which end after a blank where there is one. */
    private void word(String word, int indentation) {
        char quote = word.charAt(0);
        if (quote != '"' && quote != '`') {
            out.append(word);
            return;
        }
        String text = word.substring(1, word.length() - 1);
        out.append("(print ").append(quote);
        for (String character : quote == '"'
                ? all(CHARACTER, text)
                : text.codePoints().mapToObj(Character::toString).toList()) {
            if (!fits(character)
                    || currentLine().length() > WIDTH - 20 && currentLine().endsWith(" ")) {
                out.append(quote);
                newLine(indentation);
                out.append(quote);
            }
            out.append(character);
        }
        out.append(quote).append(')');
    }

    /** The action writes nothing, and removes the line break and the indentation after it. */
    private void continueText(int indentation) {
        out.append("{{ \"\" -}}");
        newLine(indentation);
    }

    private void newLine(int indentation) {
        while (out.charAt(out.length() - 1) == ' ') {
            out.setLength(out.length() - 1);
        }
        out.append('\n').append(" ".repeat(indentation));
    }

    private boolean fits(String text) {
        return currentLine().length() + text.length() <= WIDTH;
    }

    private int indentationOfLine() {
        return currentLine().length() - currentLine().stripLeading().length();
    }

    private String currentLine() {
        return out.substring(out.lastIndexOf("\n") + 1);
    }

    private static String flat(List<Term> terms) {
        return String.join(" ", terms.stream().map(Term::flat).toList());
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
