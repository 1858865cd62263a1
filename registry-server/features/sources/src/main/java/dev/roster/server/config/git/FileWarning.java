package dev.roster.server.config.git;

import dev.roster.internal.MalformedTextException;
import dev.roster.server.config.DocumentChange;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A warning or error about a file of a commit.
 *
 * @param file its path below the folder, or the name of an item that has no file
 * @param line from 1; 0 if it is about the whole file
 * @param column likewise
 * @param text human-readable
 */
public record FileWarning(String file, int line, int column, String text) {
    /** Limit (Git): Broken files named in the status. */
    static final int MAX_KEPT = 100;
    static final int MAX_CHARACTERS = 600;

    public FileWarning {
        file = Commit.line(file, MAX_CHARACTERS);
        text = Commit.line(text, MAX_CHARACTERS);
    }

    static FileWarning of(String file, String text) {
        return new FileWarning(file, 0, 0, text);
    }

    static FileWarning of(String file, DocumentError flaw) {
        return new FileWarning(file, flaw.line(), flaw.column(), flaw.problem() + "; expected " + flaw.expected());
    }

    static FileWarning of(String file, MalformedTextException e, String advice) {
        return new FileWarning(file, Objects.requireNonNullElse(e.line(), 1), Objects.requireNonNullElse(e.column(), 1),
                e.problem() + ". " + advice);
    }

    /** Returns one warning for all findings of a kind, so that one file cannot crowd out the others. */
    static Optional<FileWarning> summary(String file, List<DocumentError> findings) {
        String more = findings.stream().skip(1).map(one -> "; line " + one.line() + ": " + one.problem())
                .collect(Collectors.joining());
        return findings.stream().findFirst()
                .map(first -> new FileWarning(file, first.line(), first.column(), first.problem() + more));
    }

    /** Returns one warning for all new passwords of a file in plain text. */
    static Optional<FileWarning> ofPasswords(String file, DocumentChange change) {
        List<DocumentText> passwords = change.newPasswords();
        String more = passwords.size() < 2
                ? ""
                : passwords.stream().skip(1).map(DocumentText::path)
                        .collect(Collectors.joining(", ", ". The file has " + (passwords.size() - 1) + " more: ", ""));
        return change.warnings(passwords).stream().findFirst().map(first -> of(file, first))
                .map(first -> new FileWarning(file, first.line, first.column, first.text + more));
    }

    FileWarning after(String prefix) {
        return new FileWarning(file, line, column, prefix + text);
    }

    static List<FileWarning> kept(List<FileWarning> remarks) {
        return remarks.stream().limit(MAX_KEPT).toList();
    }

    static ValueWriter write(ValueWriter writer, List<FileWarning> remarks) {
        writer.count(remarks.size());
        remarks.forEach(one -> writer.text(one.file).number(one.line).number(one.column).text(one.text));
        return writer;
    }

    static List<FileWarning> read(ValueReader reader) {
        List<FileWarning> remarks = new ArrayList<>();
        for (int left = reader.count("remarks"); left > 0; left--) {
            remarks.add(new FileWarning(reader.text("file"), (int) reader.number("line"), (int) reader.number("column"),
                    reader.text("text")));
        }
        return remarks;
    }
}
