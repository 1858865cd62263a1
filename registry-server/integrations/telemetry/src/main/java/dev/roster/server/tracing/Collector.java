package dev.roster.server.tracing;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports by OTLP, counts outcomes, and logs an outage once. The SDK would log every failure and quote responses. */
final class Collector implements SpanExporter {
    private static final Logger log = LoggerFactory.getLogger(Collector.class);

    private final SpanExporter otlp;
    private final Counter exported;
    private final Counter failed;
    private final AtomicBoolean failing = new AtomicBoolean();

    Collector(Tracing.Settings settings, MeterRegistry meters) {
        OtlpHttpSpanExporterBuilder builder = OtlpHttpSpanExporter.builder()
                .setEndpoint(settings.endpoint().toString()).setHeaders(settings.headers());
        Tracing.Tls tls = settings.tls();
        this.otlp = (tls == null ? builder : builder.setSslContext(tls.context(), tls.trust())).build();
        this.exported = counter(meters, "exported");
        this.failed = counter(meters, "failed");
    }

    private static Counter counter(MeterRegistry meters, String outcome) {
        return Counter.builder("roster.tracing.spans").description("Spans sent to the collector: exported or failed")
                .tag("outcome", outcome).register(meters);
    }

    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
        int count = spans.size();
        CompletableResultCode result = otlp.export(spans);
        return result.whenComplete(() -> {
            (result.isSuccess() ? exported : failed).increment(count);
            if (result.isSuccess() && failing.getAndSet(false)) {
                log.info("The collector accepts traces again");
            } else if (!result.isSuccess() && !failing.getAndSet(true)) {
                log.warn("The collector does not accept traces, so they are dropped. Check roster.tracing.endpoint and"
                        + " roster.tracing.headers-file; logging.level.io.opentelemetry=warn logs details");
            }
        });
    }

    @Override
    public CompletableResultCode flush() {
        return otlp.flush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return otlp.shutdown();
    }
}
