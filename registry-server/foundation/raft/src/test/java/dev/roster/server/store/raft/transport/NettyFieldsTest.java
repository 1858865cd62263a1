package dev.roster.server.store.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** The private fields of Netty that the transport sets. An update of Netty may rename them, or stop using them. */
class NettyFieldsTest {

    @Test
    @SuppressWarnings("deprecation") // Atomix creates its groups in this way too
    void aGroupTakesItsLoopsFromTheChooser() {
        DefaultEventLoopGroup group = new DefaultEventLoopGroup(4);
        try {
            EventExecutor loop = GuardedMessaging.restrictToOneLoop(group);

            assertThat(new EventExecutor[]{group.next(), group.next(), group.next()}).containsOnly(loop);
        } finally {
            var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    @Test
    void aTlsHandlerKeepsTheExecutorOfItsHandshakeInTheFieldThatIsSet() throws NoSuchAlgorithmException {
        Executor given = Runnable::run;
        var engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(false);
        SslHandler tls = new SslHandler(engine, given);
        EmbeddedChannel channel = new EmbeddedChannel(tls);
        assertThat(TlsHandshakes.EXECUTOR.get(tls)).isSameAs(given);

        TlsHandshakes.offload(channel.pipeline());

        assertThat(TlsHandshakes.EXECUTOR.get(tls)).isNotSameAs(given);
        channel.finishAndReleaseAll();
    }
}
