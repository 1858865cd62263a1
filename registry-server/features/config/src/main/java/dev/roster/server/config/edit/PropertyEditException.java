package dev.roster.server.config.edit;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ReportedException;
import java.util.List;
import java.util.Locale;

/** A property cannot be edited on its own. The message names properties and never contains a value. */
public final class PropertyEditException extends ReportedException {
    private static final long serialVersionUID = 1L;

    private static final int MAX_OTHERS = 5;
    private static final String EDIT = "edit the text";

    /** Why an edit was rejected. The API reports these names. */
    public enum Reason {
        /** The whole text. */
        UNREADABLE("the text has a syntax error or too many properties, or is not YAML, JSON or properties", EDIT),
        /** The number of a document. */
        NO_DOCUMENT("the text has no such document", "use the number of an existing document"),
        /** A deletion or a comment. */
        MISSING("the document has no such property", "check its name"),
        /** An addition. */
        EXISTS("the document already has this property", "change its value instead"),
        /** Names the other properties. */
        SHARED("other properties would change with it, for example through an alias", EDIT),
        /** YAML only. */
        INHERITED("its value comes from an alias or a merge key", "edit the text at the anchor"),
        /** Names the later document, or the comma-separated value that hides the elements of a list. */
        OVERRIDDEN("the value would have no effect, since another one wins", "change that one"),
        /** A copied key of a map, or a copied value that is set for several profiles. */
        ORDER("it cannot be put into the same order as in its source", EDIT),
        /** A new element. */
        LIST_GAP("the list would have a gap", "use the next free index"),
        /** The deletion of an element. */
        MOVES_SECRET("later list elements would be renumbered, and their secrets are encrypted for their index",
                "enter these secrets again first"),
        /** A comment. */
        NO_COMMENT("it has no line of its own, or the format has no comments", EDIT),
        /** Properties only. */
        SEPARATOR("a comment would follow #---, and Spring Boot would then join two documents", EDIT),
        /** Any other text that Spring Boot would not read as intended. */
        LAYOUT("it cannot be written at this place without changing other lines", EDIT),
        /** The limit on parsing. */
        TOO_MANY("there are too many edits for a text of this size", "make fewer edits at a time");

        private final String problem;
        private final String fix;

        Reason(String problem, String fix) {
            this.problem = problem;
            this.fix = fix;
        }

    }

    private final Reason reason;
    private final String property;

    PropertyEditException(Reason reason, String property) {
        this(reason, property, List.of());
    }

    PropertyEditException(Reason reason, String property, List<String> others) {
        super(report(reason, property, others.stream().limit(MAX_OTHERS).toList()));
        this.reason = reason;
        this.property = property;
    }

    /** The violations have the reason, and the other properties that are in the way. */
    private static ProblemReport report(Reason reason, String property, List<String> others) {
        ProblemReport report = ProblemReport
                .of(ProblemKind.PROPERTY_NOT_EDITABLE,
                        "Cannot edit " + (property.isEmpty() ? "properties" : property) + ": " + reason.problem
                                + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")") + "; " + reason.fix)
                .withViolation("reason", reason.name().toLowerCase(Locale.ROOT), reason.fix);
        for (String other : others) {
            report = report.withViolation("property", other, reason.fix);
        }
        return report;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the name of the property; empty if the whole text cannot be edited. */
    public String property() {
        return property;
    }

}
