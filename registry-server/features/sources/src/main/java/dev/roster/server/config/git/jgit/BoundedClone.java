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

/** A bare repository that limits the size of received objects. JGit has such settings only for the server side. */
final class BoundedClone extends FileRepository {
    private final long maxBytes;

    private BoundedClone(Path folder, long maxBytes) throws IOException {
        super(new FileRepositoryBuilder().setGitDir(folder.toFile()).setBare().setup());
        this.maxBytes = maxBytes;
    }

    /** Opens the repository in a folder, creating it if the folder is empty. */
    static Repository open(Path folder, long maxBytes) throws IOException {
        NoMachineSettings.install();
        BoundedClone clone = new BoundedClone(folder, maxBytes);
        if (!clone.getObjectDatabase().exists()) {
            clone.create(true);
            // A redirect would send the credentials to an unchecked address.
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
