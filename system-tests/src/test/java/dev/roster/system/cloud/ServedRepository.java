package dev.roster.system.cloud;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.server.config.git.jgit.NoMachineSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.transport.PacketLineOut;
import org.eclipse.jgit.transport.ReceivePack;
import org.eclipse.jgit.transport.RefAdvertiser.PacketLineOutRefAdvertiser;
import org.eclipse.jgit.transport.UploadPack;
import org.eclipse.jgit.util.FileUtils;

/** A Git repository in a folder, which others fetch and push to on loopback by Git's smart HTTP. */
public final class ServedRepository implements AutoCloseable {

    private final Path folder;
    private final Git git;
    private final HttpServer http;

    public ServedRepository(Path folder) throws IOException, GitAPIException {
        NoMachineSettings.install();
        this.folder = folder;
        this.git = Git.init().setDirectory(folder.toFile()).setInitialBranch("main").call();
        this.http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/config.git", this::answer);
        http.start();
    }

    public String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort() + "/config.git";
    }

    /** Commits texts by their paths to the current branch. */
    public void commit(Map<String, String> files) throws IOException, GitAPIException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        git.add().addFilepattern(".").call();
        git.commit().setCommitter("test", "").setMessage("Change the configuration").call();
    }

    /** Commits the files and links of a folder, and nothing else, as a new branch with the tag {@code <branch>-tag}. */
    void commitCopy(String branch, Path source) throws IOException, GitAPIException {
        branch(branch);
        try (Stream<Path> old = Files.list(folder); Stream<Path> paths = Files.walk(source)) {
            for (Path path : old.filter(one -> !one.endsWith(".git")).toList()) {
                FileUtils.delete(path.toFile(), FileUtils.RECURSIVE);
            }
            for (Path path : paths.skip(1).map(source::relativize).filter(one -> !one.toString().startsWith(".git"))
                    .toList()) {
                Files.copy(source.resolve(path), folder.resolve(path), LinkOption.NOFOLLOW_LINKS);
            }
        }
        git.add().setUpdate(true).addFilepattern(".").call();
        commit(Map.of());
        git.tag().setName(branch + "-tag").setAnnotated(false).call();
    }

    /** Makes a branch, which is the current one from now on. */
    void branch(String name) throws GitAPIException {
        git.checkout().setCreateBranch(true).setName(name).call();
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            ReceivePack receiver = new ReceivePack(git.getRepository());
            receiver.setBiDirectionalPipe(false);
            boolean begins = exchange.getRequestMethod().equals("GET");
            exchange.getResponseHeaders().set("Content-Type",
                    "application/x-git-receive-pack-" + (begins ? "advertisement" : "result"));
            exchange.sendResponseHeaders(200, 0);
            if (begins) {
                PacketLineOut lines = new PacketLineOut(exchange.getResponseBody());
                lines.writeString("# service=git-receive-pack\n");
                lines.end();
                receiver.sendAdvertisedRefs(new PacketLineOutRefAdvertiser(lines));
            } else {
                receiver.receive(body(exchange), exchange.getResponseBody(), null);
            }
        }
    }

    private static InputStream body(HttpExchange exchange) throws IOException {
        return exchange.getRequestHeaders().containsKey("Content-Encoding")
                ? new GZIPInputStream(exchange.getRequestBody())
                : exchange.getRequestBody();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().toString().endsWith("git-receive-pack")) {
            receive(exchange);
            return;
        }
        try (exchange; UploadPack sender = new UploadPack(git.getRepository())) {
            sender.setBiDirectionalPipe(false);
            sender.setExtraParameters(List.of("version=2"));
            boolean begins = exchange.getRequestMethod().equals("GET");
            exchange.getResponseHeaders().set("Content-Type",
                    "application/x-git-upload-pack-" + (begins ? "advertisement" : "result"));
            exchange.sendResponseHeaders(200, 0);
            if (begins) {
                sender.sendAdvertisedRefs(
                        new PacketLineOutRefAdvertiser(new PacketLineOut(exchange.getResponseBody())));
            } else {
                sender.upload(body(exchange),
                        exchange.getResponseBody(), null);
            }
        }
    }

    @Override
    public void close() {
        http.stop(0);
        git.close();
    }
}
