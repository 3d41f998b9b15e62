package redisha.yaml;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.DirectiveToken;
import org.yaml.snakeyaml.tokens.Token;

/**
 * SnakeYAML's scanner, which accepts tabs where go-yaml does: between two tokens of a line ({@code port:<tab>6379}, a tab
 * before a comment) and in an empty line. A tab that indents stays an error.
 *
 * <p>SnakeYAML's scanner stops in front of such a tab with its state untouched, so it can go on behind the tab.
 */
final class LenientScanner implements Scanner {

    static {
        // JSON may escape a slash, go-yaml accepts an escaped apostrophe.
        ScannerImpl.ESCAPE_REPLACEMENTS.put('/', "/");
        ScannerImpl.ESCAPE_REPLACEMENTS.put('\'', "'");
    }

    private final SourceText text;
    private final StreamReader reader;
    private final ScannerImpl scanner;

    LenientScanner(SourceText text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        this.text = text;
        this.reader = text.reader();
        this.scanner = new ScannerImpl(reader, options);
    }

    @Override
    public boolean checkToken(Token.ID choice) {
        while (true) {
            try {
                return scanner.checkToken(choice);
            } catch (ScannerException e) {
                skipTabs(e);
            }
        }
    }

    @Override
    public boolean checkToken(Token.ID... choices) {
        while (true) {
            try {
                return scanner.checkToken(choices);
            } catch (ScannerException e) {
                skipTabs(e);
            }
        }
    }

    @Override
    public Token peekToken() {
        while (true) {
            try {
                return scanner.peekToken();
            } catch (ScannerException e) {
                skipTabs(e);
            }
        }
    }

    @Override
    public Token getToken() {
        Token token = scanner.getToken();
        if (token instanceof DirectiveToken<?> directive && directive.getValue() == null) {
            // SnakeYAML ignores unknown directives, and with them a first line like "%include x".
            throw new ScannerException(
                    "while scanning a directive", token.getStartMark(), "unknown directive", token.getStartMark());
        }
        return token;
    }

    @Override
    public void resetDocumentIndex() {
        scanner.resetDocumentIndex();
    }

    /** Throws the error again unless a tab that go-yaml accepts has caused it. */
    private void skipTabs(ScannerException error) {
        int spaces = 0;
        while (reader.peek(spaces) == ' ' || reader.peek(spaces) == '\t') {
            spaces++;
        }
        if (spaces == 0 || !"while scanning for the next token".equals(error.getContext()) || indents(spaces)) {
            throw error;
        }
        reader.forward(spaces);
    }

    /** Whether the tab that stopped the scanner indents something. A space stops it only behind a tab in brackets. */
    private boolean indents(int spaces) {
        Mark mark = reader.getMark();
        String before = text.lineBefore(mark).stripTrailing();
        return reader.peek() == '\t'
                && (before.isEmpty() || before.endsWith("-") || before.endsWith("?"))
                && "\n\r#\0".indexOf(reader.peek(spaces)) < 0;
    }
}
