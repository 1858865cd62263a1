package dev.roster.cli.command;

import java.util.List;
import java.util.function.Consumer;

/**
 * What a command has found or done.
 *
 * @param data for {@code --output=json}
 * @param text for people; empty for no line
 * @param more prints what is not plain text
 */
public record Result(Object data, String text, Consumer<Terminal> more, ExitCode code) {

    public static Result of(Object data, String text) {
        return new Result(data, text, terminal -> {}, ExitCode.DONE);
    }

    /** Returns a document or value, which is printed as it is. */
    public static Result ofContent(Object data, byte[] content) {
        return new Result(data, "", terminal -> terminal.write(content), ExitCode.DONE);
    }

    /** Returns a text, followed by the lines of a diff. */
    public static Result ofDiff(Object data, String text, List<String> lines) {
        return new Result(data, text, terminal -> lines.forEach(terminal::printDiff), ExitCode.DONE);
    }

    public Result with(ExitCode other) {
        return new Result(data, text, more, other);
    }
}
