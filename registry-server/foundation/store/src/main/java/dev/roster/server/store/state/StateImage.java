package dev.roster.server.store.state;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Revision;
import java.io.DataOutput;
import java.io.IOException;

/** The state of a replica at one moment, ready to be written. */
public interface StateImage {

    /** Returns the revision of the image. */
    Revision revision();

    /** Returns the data version that was agreed at that moment. */
    DataVersion dataVersion();

    /**
     * Writes the image in a versioned form with checksums, in pieces, without holding all of it in memory.
     *
     * @throws IllegalStateException if it was written before
     */
    void writeTo(DataOutput output) throws IOException;
}
