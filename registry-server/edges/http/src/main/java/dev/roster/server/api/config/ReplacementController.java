package dev.roster.server.api.config;

import dev.roster.api.config.ClientRejection;
import dev.roster.api.config.ReplacedItem;
import dev.roster.api.config.ReplacementPreview;
import dev.roster.api.config.ReplacementRequest;
import dev.roster.api.config.TextEditRequest;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.check.Forecast;
import dev.roster.server.config.check.Forecasts;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.edit.ValueReplacement;
import dev.roster.server.config.effective.MissingProperties;
import dev.roster.server.config.effective.Replacements;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Previews the replacement of a value in all items of a namespace. */
@RestController
final class ReplacementController {
    private final Replacements replacements;
    private final Previews previews;
    private final ItemClients clients;
    private final Forecasts forecasts;

    ReplacementController(Replacements replacements, Previews previews, ItemClients clients, Forecasts forecasts) {
        this.replacements = replacements;
        this.previews = previews;
        this.clients = clients;
        this.forecasts = forecasts;
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-replacements", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @Heavy
    @NotAudited(because = "nothing is published")
    ResponseEntity<ReplacementPreview> preview(Caller caller, @PathVariable String namespace,
            @RequestBody ReplacementRequest request) {
        NamespaceName where = new NamespaceName(namespace);
        TextEditRequest.Replace replace = TextEditController.required("replace", request.replace());
        String value = TextEditController.required("replace.value", replace.value());
        Map<DocumentFormat, ValueReplacement> byFormat = Stream.of(DocumentFormat.values())
                .collect(Collectors.toMap(format -> format, format -> TextEditController.replacement(format, replace)));
        Function<DocumentFormat, ValueReplacement> replacement = format -> Objects.requireNonNull(byFormat.get(format));
        Map<String, Long> versions = request.versions();
        Replacements.Page page = versions == null
                ? replacements.search(caller, where, value, Objects.requireNonNullElse(request.after(), ""),
                        replacement)
                : replacements.in(caller, where, versions, replacement);
        List<ClientRejection> rejections = previews.rejections(caller,
                page.items().stream().filter(one -> !one.result().content().equals(one.before().content()))
                        .map(one -> new MissingProperties.Document(one.before().item(), one.before().entry().format(),
                                one.result().content())));
        return ResponseEntity.ok().header(HttpHeaders.CACHE_CONTROL, "no-store")
                .body(new ReplacementPreview(page.items().stream().map(one -> item(caller, one)).toList(),
                        page.similar(), page.rejected().stream().map(ItemName::value).toList(),
                        page.next() == null ? null : page.next().value(), page.complete(), rejections));
    }

    private ReplacedItem item(Caller caller, Replacements.Replaced replaced) {
        Release before = replaced.before();
        return new ReplacedItem(before.item().name().value(), before.entry().version(),
                ConfigRecords.format(before.entry().format()), TextEditController.edited(replaced.result()),
                mayNeedRestart(caller, before.item(), replaced.result().properties()));
    }

    private boolean mayNeedRestart(Caller caller, ItemKey item, List<String> properties) {
        List<Adoption.Client> readers = clients.listed(caller, item);
        return readers.stream().flatMap(one -> one.report().properties().listed().stream())
                .anyMatch(one -> one.state() == DeliveryState.NEEDS_RESTART)
                || forecasts.of(caller, item.namespace(),
                        readers.stream().flatMap(one -> Stream.ofNullable(one.application())).toList(), properties)
                        .stream().anyMatch(one -> one.state() == Forecast.State.NEEDS_RESTART);
    }
}
