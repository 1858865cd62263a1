package dev.roster.server.manifest;

import dev.roster.server.manifest.SectionMapper.Desired;
import dev.roster.server.registry.CanaryShareEntry;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Service definitions. They are persistent by default: the removal of an empty service would otherwise be drift. */
record ServiceMapper(ServiceDefinitions definitions, Store store) implements SectionMapper {

    private static final FlapRules FLAPPING = FlapRules.DEFAULT;

    @Override
    public Optional<Object> find(Caller caller, ObjectId id) {
        return new RegistryView(store.view()).findDefinition(key(id))
                .filter(one -> !one.definedBy().equals(CanaryShareEntry.AUTHOR)).map(one -> form(one.definition()));
    }

    @Override
    public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
        value.allowOnly("owner", "persistent", "protectionThreshold", "slowStart", "metadata", "selectors", "flapping");
        ServiceKey key = key(id);
        ServiceDefinition wanted = new ServiceDefinition(value.get("protectionThreshold", YamlValue::decimal, 0.0),
                value.find("owner").map(YamlValue::text).orElse(null), value.get("persistent", YamlValue::flag, true),
                value.get("metadata", YamlValue::textMap, Map.of()),
                value.get("selectors", YamlValue::textMap, Map.of()),
                value.get("slowStart", YamlValue::duration, Duration.ZERO),
                value.get("flapping", ServiceMapper::flapping, FLAPPING));
        return new Desired(form(wanted), () -> definitions.define(caller, key, wanted));
    }

    @Override
    public void delete(Caller caller, ObjectId id) {
        definitions.remove(caller, key(id));
    }

    private static FlapRules flapping(YamlValue value) {
        value.allowOnly("changes", "window", "quiet");
        return new FlapRules(value.get("changes", YamlValue::integer, FLAPPING.changes()),
                value.get("window", YamlValue::duration, FLAPPING.window()),
                value.get("quiet", YamlValue::duration, FLAPPING.quiet()));
    }

    private static ServiceKey key(ObjectId id) {
        return new ServiceKey(id.namespace(), new ServiceName(id.name()));
    }

    private static Object form(ServiceDefinition service) {
        Map<String, String> metadata = new HashMap<>(service.metadata());
        metadata.keySet().removeAll(CanaryShareEntry.NAMES);
        FlapRules rules = service.flapping();
        Object flapping = new ExportedForm().with("changes", rules.changes(), FLAPPING.changes())
                .with("window", rules.window(), FLAPPING.window()).with("quiet", rules.quiet(), FLAPPING.quiet())
                .build();
        return new ExportedForm().with("owner", service.owner(), null).with("persistent", service.persistent(), true)
                .with("protectionThreshold", service.protectionThreshold(), 0.0)
                .with("slowStart", service.slowStart(), Duration.ZERO)
                .with("metadata", metadata, Map.of()).with("selectors", service.selectors(), Map.of())
                .with("flapping", flapping, Map.of()).build();
    }
}
