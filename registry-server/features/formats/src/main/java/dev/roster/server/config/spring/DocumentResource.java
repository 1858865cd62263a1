package dev.roster.server.config.spring;

import java.util.List;
import org.springframework.boot.context.config.ConfigDataResource;

/** All documents that an application loads, in order. */
final class DocumentResource extends ConfigDataResource {
    private final List<DocumentSource> sources;

    DocumentResource(List<DocumentSource> sources) {
        this.sources = List.copyOf(sources);
    }

    List<DocumentSource> sources() {
        return sources;
    }
}
