package dev.roster.server.api.config;

import dev.roster.api.config.ConfigMetadata;
import dev.roster.api.config.ConfigSchema;
import dev.roster.api.config.ConfigSchemaRequest;
import dev.roster.api.config.MetadataBuild;
import dev.roster.api.config.SuppliedMetadata;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.check.ApplicationMetadatas;
import dev.roster.server.config.check.ApplicationMetadatas.MetadataSummary;
import dev.roster.server.config.check.CheckMismatchException;
import dev.roster.server.config.check.ItemSchemas;
import dev.roster.server.config.check.ItemSchemas.SchemaText;
import dev.roster.server.config.check.MetadataSupply;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Manages the metadata and schemas that documents are validated against. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class CheckController {
    private final ApplicationMetadatas metadata;
    private final MetadataSupply supply;
    private final ItemSchemas schemas;

    CheckController(ApplicationMetadatas metadata, MetadataSupply supply, ItemSchemas schemas) {
        this.metadata = metadata;
        this.supply = supply;
        this.schemas = schemas;
    }

    @PostMapping(path = "/config-metadata/{application}", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited("config.set-metadata")
    ConfigMetadata setMetadata(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestParam(defaultValue = "false") boolean append, @RequestParam(defaultValue = "false") boolean refuse,
            @RequestBody(required = false) byte @Nullable [] body) {
        NamespaceName where = new NamespaceName(namespace);
        try {
            String json = StandardCharsets.UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(body == null ? new byte[0] : body)).toString();
            return record(caller, where, metadata.set(caller, where, application, json, append, refuse));
        } catch (CheckMismatchException e) {
            throw mismatch(e);
        } catch (CharacterCodingException e) {
            throw ProblemException.invalidArgument("metadata", null, "JSON in UTF-8");
        }
    }

    @GetMapping("/config-metadata/{application}")
    @RequiresRole(Role.READER)
    ConfigMetadata getMetadata(Caller caller, @PathVariable String namespace, @PathVariable String application) {
        NamespaceName where = new NamespaceName(namespace);
        return record(caller, where, metadata.get(caller, where, application));
    }

    @DeleteMapping("/config-metadata/{application}")
    @RequiresRole(Role.EDITOR)
    @Audited("config.remove-metadata")
    ResponseEntity<Void> removeMetadata(Caller caller, @PathVariable String namespace,
            @PathVariable String application) {
        metadata.remove(caller, new NamespaceName(namespace), application);
        return ResponseEntity.noContent().build();
    }

    @GetMapping("/configs/{item}/schema")
    @RequiresRole(Role.READER)
    ResponseEntity<ConfigSchema> getSchema(Caller caller, @PathVariable String namespace, @PathVariable String item) {
        ItemKey key = ConfigController.key(namespace, item);
        return answer(schemas.get(caller, key.namespace(), key.name().value()));
    }

    @PutMapping(path = "/configs/{item}/schema", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Heavy
    @Audited("config.set-schema")
    ResponseEntity<ConfigSchema> setSchema(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody ConfigSchemaRequest request) {
        ItemKey key = ConfigController.key(namespace, item);
        String schema = request.schema();
        if (schema == null) {
            throw ProblemException.invalidArgument("schema", null, "a JSON Schema as a string, empty for none");
        }
        String name = key.name().value();
        try {
            return answer(VersionTag.change(ifMatch, () -> schemas.get(caller, key.namespace(), name).number(),
                    seen -> schemas.set(caller, key.namespace(), name, seen == null ? 0 : seen, schema)));
        } catch (CheckMismatchException e) {
            throw mismatch(e);
        }
    }

    private static ProblemException mismatch(CheckMismatchException e) {
        return new ProblemException(ProblemReport
                .of(ProblemKind.VERSION_MISMATCH, "The current number of " + e.what() + " is " + e.currentNumber())
                .withCurrentVersion(e.currentNumber()));
    }

    private ConfigMetadata record(Caller caller, NamespaceName namespace, MetadataSummary uploaded) {
        MetadataSupply.Summary supplied = supply.get(caller, new ApplicationName(namespace, uploaded.application()));
        List<MetadataBuild> builds = supplied.builds().stream().map(one -> new MetadataBuild(one.at(), one.by(),
                one.files(), one.missingFiles(), one.properties(), one.names(), one.bytes())).toList();
        return new ConfigMetadata(uploaded.application(), uploaded.number(), uploaded.properties(), uploaded.refuses(),
                new SuppliedMetadata(supplied.refuses(), builds));
    }

    private static ResponseEntity<ConfigSchema> answer(SchemaText schema) {
        ResponseEntity.BodyBuilder answer = ResponseEntity.ok();
        if (schema.number() > 0) {
            answer.eTag(VersionTag.of(schema.number()));
        }
        return answer.body(new ConfigSchema(schema.text(), schema.number()));
    }
}
