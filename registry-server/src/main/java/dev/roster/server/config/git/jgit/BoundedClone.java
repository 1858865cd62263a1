package dev.roster.server.config.git.jgit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.PackParser;

/** A bare repository that takes no object beyond a size. JGit has settings for that only where it is the server. */
final class BoundedClone extends FileRepository {
    private final long maxBytes;

    private BoundedClone(Path folder, long maxBytes) throws IOException {
        super(new FileRepositoryBuilder().setGitDir(folder.toFile()).setBare().setup());
        this.maxBytes = maxBytes;
    }

    /** Opens the one in a folder, and makes it if the folder is empty. */
    static Repository open(Path folder, long maxBytes) throws IOException {
        NoMachineSettings.install();
        BoundedClone clone = new BoundedClone(folder, maxBytes);
        if (!clone.getObjectDatabase().exists()) {
            clone.create(true);
            // A redirect would take the credentials to an address that nobody has checked.
            FileBasedConfig settings = clone.getConfig();
            settings.setBoolean("http", null, "followRedirects", false);
            settings.save();
        }
        return clone;
    }

    @Override
    public ObjectInserter newObjectInserter() {
        ObjectInserter inserter = super.newObjectInserter();
        return new ObjectInserter.Filter() {
            @Override
            protected ObjectInserter delegate() {
                return inserter;
            }

            @Override
            public PackParser newPackParser(InputStream pack) throws IOException {
                PackParser parser = inserter.newPackParser(pack);
                parser.setMaxObjectSizeLimit(maxBytes);
                return parser;
            }
        };
    }
}
