package dev.roster.server.config.git.jgit;

import dev.roster.server.config.git.GitCredentials;
import dev.roster.server.config.git.GitLocation;
import dev.roster.server.config.git.GitSource.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.TrustManager;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.CredentialsProvider;
import org.eclipse.jgit.transport.SshTransport;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportHttp;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.UsernamePasswordCredentialsProvider;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.JDKHttpConnectionFactory;
import org.eclipse.jgit.transport.sshd.ServerKeyDatabase;
import org.eclipse.jgit.transport.sshd.SshdSessionFactory;
import org.eclipse.jgit.transport.sshd.SshdSessionFactoryBuilder;
import org.jspecify.annotations.Nullable;

/** The remote repository of one source. Each exchange runs on its own thread, which is abandoned on timeout. */
record Remote(Settings settings, GitCredentials credentials, RemoteRules rules, ThreadFactory threads) {
    private static final String UNRESOLVED = "does not resolve";

    /** An exchange over an open transport. */
    @FunctionalInterface
    interface Conversation<T> {
        T over(Transport transport) throws IOException;
    }

    String ref() {
        return Constants.R_HEADS + settings.location().branch();
    }

    /** Runs an exchange for a clone. Every failure becomes an {@link IOException} with a readable message. */
    <T> T talk(Repository clone, Conversation<T> conversation) throws IOException {
        Proxy proxy = proxy();
        String route = proxy.address() instanceof InetSocketAddress at
                ? " (the proxy is " + at.getHostString() + ":" + at.getPort() + ")"
                : "";
        FutureTask<T> task = new FutureTask<>(() -> connect(clone, proxy, conversation));
        threads.newThread(task).start();
        try {
            return task.get(rules.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(explain(Objects.requireNonNullElse(e.getCause(), e)) + route, e);
        } catch (TimeoutException e) {
            throw new IOException(
                    "it takes longer than the " + rules.timeout().toSeconds() + " s of roster.git.timeout" + route, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the member stops", e);
        } finally {
            task.cancel(true);
        }
    }

    /** Chosen once by the JVM's settings, so that the check of addresses and the connections agree. */
    private Proxy proxy() throws IOException {
        GitLocation location = settings.location();
        ProxySelector selector = ProxySelector.getDefault();
        if (location.usesSsh() || selector == null) {
            return Proxy.NO_PROXY;
        }
        try {
            return selector
                    .select(new URI((location.url().startsWith("https:") ? "https://" : "http://") + location.host()))
                    .getFirst();
        } catch (URISyntaxException e) {
            throw new IOException(location.host() + " is not a valid host", e);
        }
    }

    /** JGit's message names the operation; the root cause names the failure. */
    private static String explain(Throwable failure) {
        Throwable first = failure;
        while (first.getCause() != null) {
            first = first.getCause();
        }
        String said = Objects.requireNonNullElse(failure.getMessage(), "the connection has failed");
        if (first instanceof UnknownHostException) {
            // Its message may be the bare name.
            return said.contains(UNRESOLVED) ? said : said + ": a name " + UNRESOLVED + ": " + first.getMessage();
        }
        String cause = Objects.requireNonNullElse(first.getMessage(), first.getClass().getSimpleName());
        return said.contains(cause) ? said : said + ": " + cause;
    }

    private <T> T connect(Repository clone, Proxy proxy, Conversation<T> conversation)
            throws IOException, URISyntaxException {
        rules.requireReachable(settings.location(), proxy);
        URIish uri = new URIish(settings.location().url());
        return settings.location().usesSsh()
                ? bySsh(clone, uri, conversation)
                : byHttp(clone, uri, proxy, conversation);
    }

    private <T> T byHttp(Repository clone, URIish uri, Proxy proxy, Conversation<T> conversation) throws IOException {
        try (TransportHttp transport = (TransportHttp) Transport.open(clone, uri)) {
            transport.setHttpConnectionFactory(
                    new SmartConnections(rules.trust().get(), new TransferLimit(rules.maxBytes()), proxy));
            transport.setCredentialsProvider(new UsernamePasswordCredentialsProvider(
                    settings.username().isEmpty() ? "git" : settings.username(), credentials.password()));
            return conversation.over(transport);
        }
    }

    private <T> T bySsh(Repository clone, URIish uri, Conversation<T> conversation) throws IOException {
        HostKeys hostKeys = new HostKeys(settings.hostKeys());
        KeyPair deployKey = DeployKeys.read(credentials.privateKey());
        try (SshdSessionFactory sessions = new SshdSessionFactoryBuilder().setHomeDirectory(clone.getDirectory())
                .setSshDirectory(clone.getDirectory()).setConfigStoreFactory((_, _, _) -> null)
                .setConnectorFactory(null)
                .setPreferredAuthentications("publickey").setDefaultKeysProvider(_ -> List.of(deployKey))
                .setServerKeyDatabase((_, _) -> hostKeys).build(null);
                SshTransport transport = (SshTransport) Transport.open(clone, uri)) {
            transport.setSshSessionFactory(new TransferLimit(rules.maxBytes()).bySsh(sessions));
            transport.setCredentialsProvider(null);
            return conversation.over(transport);
        } catch (IOException e) {
            String refused = hostKeys.refused;
            throw refused == null
                    ? e
                    : new IOException("the host shows the key " + refused
                            + ", which is not among the host keys. Add it if the owner of the host says that it is theirs");
        }
    }

    /** Trusts only the host keys that an admin configured; no trust on first use. */
    private static final class HostKeys implements ServerKeyDatabase {
        private final List<String> fingerprints;
        private volatile @Nullable String refused;

        HostKeys(List<String> fingerprints) {
            this.fingerprints = fingerprints;
        }

        @Override
        public List<PublicKey> lookup(String host, InetSocketAddress address,
                ServerKeyDatabase.Configuration configuration) {
            return List.of();
        }

        @Override
        public boolean accept(String host, InetSocketAddress address, PublicKey key,
                ServerKeyDatabase.Configuration configuration, CredentialsProvider provider) {
            String fingerprint = KeyUtils.getFingerPrint(key);
            boolean isKnown = fingerprints.contains(fingerprint);
            refused = isKnown ? null : fingerprint + " (" + KeyUtils.getKeyType(key) + ")";
            return isKnown;
        }
    }

    /** Allows only Git's smart protocol. The dumb protocol is unbounded and follows pointers to other hosts. */
    private static final class SmartConnections extends JDKHttpConnectionFactory {
        private static final List<String> PATHS = List.of("/info/refs", "/git-upload-pack", "/git-receive-pack");

        private final List<TrustManager> trust;
        private final TransferLimit intake;
        private final Proxy proxy;

        SmartConnections(List<TrustManager> trust, TransferLimit intake, Proxy proxy) {
            this.trust = trust;
            this.intake = intake;
            this.proxy = proxy;
        }

        @Override
        public HttpConnection create(URL url, Proxy chosenByJGit) throws IOException {
            if (PATHS.stream().noneMatch(url.getPath()::endsWith)) {
                throw new IOException("the host does not speak Git's smart protocol at this URL");
            }
            HttpConnection connection = intake.byHttp(url, proxy);
            if (!trust.isEmpty() && url.getProtocol().equals("https")) {
                try {
                    connection.configure(null, trust.toArray(TrustManager[]::new), null);
                } catch (GeneralSecurityException e) {
                    throw new IOException("roster.git.ssl-bundle cannot be used", e);
                }
            }
            return connection;
        }
    }
}
