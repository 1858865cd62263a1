package dev.roster.server.config.check;

/** Supplied metadata cannot be stored at present. Nothing was changed. */
public final class MetadataSupplyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean busy;

    private MetadataSupplyException(String message, boolean busy) {
        super(message);
        this.busy = busy;
    }

    static MetadataSupplyException busy() {
        return new MetadataSupplyException("Many applications are supplying metadata at once; try again", true);
    }

    static MetadataSupplyException full(String where, long quota) {
        return new MetadataSupplyException("The metadata that applications have supplied fills the quota of " + quota
                + " bytes of " + where + "; remove that of applications that no longer run", false);
    }

    static MetadataSupplyException forecastsFull(String where, long quota) {
        return new MetadataSupplyException("The forecasts of applications fill the quota of " + quota + " bytes of "
                + where + "; try again when some have expired", false);
    }

    /** Returns whether a retry will soon succeed; otherwise a quota is used up. */
    public boolean isBusy() {
        return busy;
    }
}
