package dev.roster.server.config.transfer;

/** An import failed. Nothing was changed. */
public abstract sealed class ImportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ImportException(String message) {
        super(message);
    }

    /** Another import is running on this member. */
    public static final class ImportBusyException extends ImportException {
        private static final long serialVersionUID = 1L;

        ImportBusyException() {
            super("another import is in progress on this member");
        }
    }

    /** Items exist with different content, and the caller chose no conflict resolution. */
    public static final class ImportConflictException extends ImportException {
        private static final long serialVersionUID = 1L;

        private final transient ImportReport report;

        ImportConflictException(ImportReport report, long count) {
            super(count + " items already exist with different content");
            this.report = report;
        }

        /** Returns the outcome that each entry would have had. */
        public ImportReport report() {
            return report;
        }
    }

    /** There is no import of that name, or not any more. */
    public static final class ImportNotFoundException extends ImportException {
        private static final long serialVersionUID = 1L;

        private final String name;

        ImportNotFoundException(String name) {
            super("no import " + name);
            this.name = name;
        }

        public String name() {
            return name;
        }
    }

    /** Some of what is to be imported is malformed. */
    public static final class MalformedImportException extends ImportException {
        private static final long serialVersionUID = 1L;

        private final transient ImportReport report;

        MalformedImportException(ImportReport report, long count) {
            super(count + " entries of the archive cannot be imported");
            this.report = report;
        }

        /** Returns the outcome that each entry would have had. */
        public ImportReport report() {
            return report;
        }
    }

    /** The archive is rejected as a whole: damaged, too large or malicious. */
    public static final class UnusableArchiveException extends ImportException {
        private static final long serialVersionUID = 1L;

        private final String entry;
        private final String problem;
        private final String expected;

        /**
         * Creates the exception.
         *
         * @param entry which entry, empty if it is the archive as a whole
         * @param problem what is wrong
         * @param expected what would be accepted
         */
        UnusableArchiveException(String entry, String problem, String expected) {
            super((entry.isEmpty() ? "the archive" : entry) + " " + problem + ", expected " + expected);
            this.entry = entry;
            this.problem = problem;
            this.expected = expected;
        }

        /** Returns which entry, empty if it is the archive as a whole. */
        public String entry() {
            return entry;
        }

        /** Returns what is wrong. */
        public String problem() {
            return problem;
        }

        /** Returns what would be accepted. */
        public String expected() {
            return expected;
        }
    }
}
