package dev.roster.server.config.git;

import dev.roster.server.config.format.DocumentFlaw;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * What is to be said of a file of a commit.
 *
 * @param file its path below the folder, or the name of an item that no file stands for
 * @param line from 1; 0 if it is about the whole file
 * @param column likewise
 * @param text for a person
 */
public record Remark(String file, int line, int column, String text) {
    /** Most remarks that are kept of a commit. */
    static final int MAX_KEPT = 100;
    static final int MAX_CHARACTERS = 600;

    public Remark {
        file = Commit.line(file, MAX_CHARACTERS);
        text = Commit.line(text, MAX_CHARACTERS);
    }

    static Remark of(String file, String text) {
        return new Remark(file, 0, 0, text);
    }

    static Remark of(String file, DocumentFlaw flaw) {
        return new Remark(file, flaw.line(), flaw.column(), flaw.problem() + "; expected " + flaw.expected());
    }

    static List<Remark> kept(List<Remark> remarks) {
        return remarks.stream().limit(MAX_KEPT).toList();
    }

    static ValueWriter write(ValueWriter writer, List<Remark> remarks) {
        writer.count(remarks.size());
        remarks.forEach(one -> writer.text(one.file).number(one.line).number(one.column).text(one.text));
        return writer;
    }

    static List<Remark> read(ValueReader reader) {
        List<Remark> remarks = new ArrayList<>();
        for (int left = reader.count("remarks"); left > 0; left--) {
            remarks.add(new Remark(reader.text("file"), (int) reader.number("line"), (int) reader.number("column"),
                    reader.text("text")));
        }
        return remarks;
    }
}
