package dev.roster.server.boot;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.audit.sink.AuditAppenders;
import dev.roster.server.audit.sink.AuditFile;
import dev.roster.server.audit.sink.SyslogSender;
import dev.roster.server.capacity.DiskReserve;
import dev.roster.server.capacity.Reserve;
import dev.roster.server.job.Job;
import dev.roster.server.security.audit.AuditQueue;
import dev.roster.server.security.audit.AuditSealer;
import dev.roster.server.security.audit.AuditSealer.AuditPolicy;
import dev.roster.server.security.audit.AuditTrail;
import dev.roster.server.security.audit.AuditWriter;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The replicated audit log and its sinks. */
@Configuration(proxyBeanMethods = false)
@Import(AuditTrail.class)
class AuditConfiguration {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Bean
    AuditWriter auditWriter(RosterProperties properties, InstantSource clock, SecureRandom random) {
        return new AuditWriter(properties.cluster().member(), clock, random);
    }

    @Bean
    AuditQueue auditQueue(AuditWriter writer, DiskReserve disk, InstantSource clock, MeterRegistry meters) {
        return new AuditQueue(writer, disk::isInUse, clock, meters);
    }

    @Bean
    AuditSealer auditSealer(Store store, AuditWriter writer, RosterProperties properties, Reserve reserve,
            InstantSource clock, MeterRegistry meters) {
        RosterProperties.Audit audit = properties.audit();
        return new AuditSealer(store, writer, new AuditPolicy(audit.maxEntries(), audit.maxAge()),
                reserve::isAuditLogTooLarge, clock, meters);
    }

    /** Closed after all beans that write audit entries. */
    @Bean
    AuditAppenders auditOutlets(AuditWriter writer, RosterProperties properties, SslBundles bundles,
            MeterRegistry meters) {
        AuditAppenders outlets = new AuditAppenders(writer, Duration.ofSeconds(1),
                Thread.ofPlatform().daemon().name("audit-outlet-", 0).factory(), meters);
        RosterProperties.JsonLines file = properties.audit().file();
        if (file != null) {
            outlets.add(prepared(new AuditFile(file.path(), file.maxSize().toBytes(), file.maxFiles())));
        }
        RosterProperties.Syslog syslog = properties.audit().syslog();
        if (syslog != null) {
            outlets.add(new SyslogSender(syslog.receiver(), syslog.facility(), trust(syslog.sslBundle(), bundles)));
        }
        return outlets;
    }

    private static AuditFile prepared(AuditFile file) {
        try {
            file.prepare();
            return file;
        } catch (IOException e) {
            throw new StartRefusedException(
                    file + " (roster.audit.file.path) can't be written: " + e.getClass().getSimpleName() + ".",
                    "Let the server's user write to its directory, or name another file.");
        }
    }

    private static Supplier<SSLSocketFactory> trust(@Nullable String name, SslBundles bundles) {
        if (name == null) {
            return () -> (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
        try {
            bundles.getBundle(name);
        } catch (NoSuchSslBundleException e) {
            throw new StartRefusedException("There is no SSL bundle " + name + " (roster.audit.syslog.ssl-bundle).",
                    "Define it as spring.ssl.bundle.pem." + name + ", or name an existing one.");
        }
        // Looked up each time, because a bundle can be reloaded.
        return () -> bundles.getBundle(name).createSslContext().getSocketFactory();
    }

    /** At shutdown it stores the entries that other jobs have queued while stopping. */
    @Bean
    Job auditFlushJob(AuditQueue queue, Store store) {
        Runnable flush = () -> queue.flush(store);
        return Job.every("audit-flush", PAUSE, flush).atStop(flush).shutdown(Job.Shutdown.AWAIT_LAST);
    }

    @Bean
    Job auditSealJob(AuditSealer sealer) {
        return Job.every("audit-seal", PAUSE, sealer::round).leaderOnly();
    }
}
