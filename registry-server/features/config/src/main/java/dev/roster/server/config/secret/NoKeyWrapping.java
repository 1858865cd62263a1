package dev.roster.server.config.secret;

/** The wrapping used when there is no master key; every operation fails. */
record NoKeyWrapping(String reason) implements KeyWrapping {
    @Override
    public String current() {
        throw refused();
    }

    @Override
    public Wrapped wrap(byte[] key, byte[] context) {
        throw refused();
    }

    @Override
    public byte[] unwrap(Wrapped wrapped, byte[] context) {
        throw refused();
    }

    @Override
    public boolean isConfigured() {
        return false;
    }

    private MasterKeyUnavailableException refused() {
        return new MasterKeyUnavailableException(reason, null);
    }
}
