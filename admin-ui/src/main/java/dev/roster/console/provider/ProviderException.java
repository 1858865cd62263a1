package dev.roster.console.provider;

import org.jspecify.annotations.Nullable;

/** The provider has let nobody in. */
public abstract sealed class ProviderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private ProviderException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** It does not answer, or not as a provider does. */
    public static final class Away extends ProviderException {
        private static final long serialVersionUID = 1L;

        public Away(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** It has said no, or something that is not true. */
    public static final class Refused extends ProviderException {
        private static final long serialVersionUID = 1L;

        public Refused(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
