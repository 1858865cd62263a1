package shapes;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import lombok.Data;
import lombok.Getter;
import lombok.Setter;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import shapes.PlainBeans.Mode;

/** Lists, sets, maps and arrays. Each class also has a scalar, whose change must leave the collections alone. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({CollectionBeans.Lists.class, CollectionBeans.Finals.class, CollectionBeans.Defaults.class,
        CollectionBeans.Maps.class, CollectionBeans.Arrays.class, CollectionBeans.ObjectLists.class,
        CollectionBeans.ObjectMaps.class, CollectionBeans.SpecialTypes.class, CollectionBeans.Ordered.class})
class CollectionBeans {

    private static final String[] LISTS = {"[a]", "[a, b, c]", "[c, b, a]", "d,e", "[]"};

    @Getter @Setter
    @ConfigurationProperties("lists")
    public static class Lists {
        private String note;
        private List<String> denied = new ArrayList<>();
        private Set<Integer> ports = new HashSet<>();
        private List<String> optional;
    }

    @Getter
    @ConfigurationProperties("getter-only")
    public static class Finals {
        @Setter
        private String note;
        private final List<String> hosts = new ArrayList<>();
        private final Set<String> roles = new HashSet<>(Set.of("user"));
        private final Map<String, Integer> limits = new HashMap<>();
    }

    @Getter @Setter
    @ConfigurationProperties("collection-defaults")
    public static class Defaults {
        private String note;
        private List<String> mutable = new ArrayList<>(List.of("x", "y"));
        private List<String> immutable = List.of("z");
        private Map<String, Integer> rates = new HashMap<>(Map.of("eu", 20, "us", 0));
        private Map<String, Integer> frozen = Map.of("eu", 1);
    }

    @Getter @Setter
    @ConfigurationProperties("maps")
    public static class Maps {
        private String note;
        private Map<String, String> headers = new LinkedHashMap<>();
        private Map<String, List<String>> groups = new HashMap<>();
        private Map<String, Object> free = new HashMap<>();
    }

    @Getter @Setter
    @ConfigurationProperties("arrays")
    public static class Arrays {
        private String note;
        private String[] origins = {"*"};
        private int[] steps;
    }

    @Data
    public static class Server {
        private String host;
        private int port = 80;
        private List<String> tags = new ArrayList<>();
    }

    public record Window(int from, int to) {}

    @Getter @Setter
    @ConfigurationProperties("list-of-objects")
    public static class ObjectLists {
        private String note;
        private List<Server> servers = new ArrayList<>();
        private final List<Window> windows = new ArrayList<>();
    }

    @Getter @Setter
    @ConfigurationProperties("map-of-objects")
    public static class ObjectMaps {
        private String note;
        private Map<String, Server> tenants = new HashMap<>();

        public ObjectMaps() {
            Server standard = new Server();
            standard.setHost("built-in");
            tenants.put("standard", standard);
        }

        Object of(String tenant, Function<Server, ?> property) {
            Server server = tenants.get(tenant);
            return server == null ? "absent" : property.apply(server);
        }
    }

    @Getter
    @ConfigurationProperties("special-collections")
    public static class SpecialTypes {
        private final Map<String, String> caseless = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        private final Map<Mode, Integer> byMode = new EnumMap<>(Mode.class);
        private final Map<String, String> concurrent = new ConcurrentHashMap<>();
        private final List<String> copyOnWrite = new CopyOnWriteArrayList<>();
        private final Properties driver = new Properties();
    }

    /** The first rule that matches wins. */
    @Getter @Setter
    @ConfigurationProperties("map-order")
    public static class Ordered {
        private Map<String, String> rules = new LinkedHashMap<>();
    }

    @Bean
    @ConfigurationProperties("map-bean")
    Map<String, String> mapBean() {
        return new HashMap<>(Map.of("preset", "code"));
    }

    @Bean
    @ConfigurationProperties("properties-bean")
    Properties propertiesBean() {
        return new Properties();
    }

    static List<Shape<?>> shapes() {
        return List.of(
                Shape.of("lists", Lists.class).key("note", "a", "b").key("denied", LISTS).key("ports", "[80]", "[80, 443, 8080]")
                        .faulty("[80, http]").key("optional", LISTS)
                        .live("denied", Lists::getDenied).live("ports", Lists::getPorts).live("optional", Lists::getOptional),
                Shape.of("getter-only", Finals.class).key("note", "a", "b").key("hosts", LISTS).key("roles", LISTS)
                        .key("limits.eu", "1", "2").key("limits.us", "3", "4").faulty("x")
                        .live("hosts", Finals::getHosts).live("roles", Finals::getRoles).live("limits", Finals::getLimits),
                Shape.of("collection-defaults", Defaults.class).key("note", "a", "b").key("mutable", LISTS).key("immutable", LISTS)
                        .key("rates.eu", "19", "20").key("rates.ch", "8", "9").key("frozen.us", "2", "3")
                        .live("mutable", Defaults::getMutable).live("immutable", Defaults::getImmutable)
                        .live("rates", Defaults::getRates).live("frozen", Defaults::getFrozen),
                Shape.of("maps", Maps.class).key("note", "a", "b").key("headers.X-Trace", "a", "b").key("headers[/a.b]", "c", "d")
                        .key("groups.admins", LISTS).key("groups.guests", "[g]", "[g, h]").key("free.size", "1", "two")
                        .key("free.deep.er", "true", "[1, 2]")
                        .live("headers", Maps::getHeaders).live("groups", maps -> maps.getGroups().keySet())
                        .live("admins", maps -> maps.getGroups().get("admins")).liveAtRest("all groups", Maps::getGroups)
                        .liveAtRest("free", Maps::getFree),
                Shape.of("arrays", Arrays.class).key("note", "a", "b").key("origins", LISTS).key("steps", "[1]", "[1, 2, 4]")
                        .faulty("[1, x]").live("origins", Arrays::getOrigins).live("steps", Arrays::getSteps),
                Shape.of("list-of-objects", ObjectLists.class).key("note", "a", "b")
                        .key("servers", "[{host: a}]", "[{host: a, port: 81, tags: [t]}, {host: b}]", "[{host: b, port: 82}, {host: a}]")
                        .faulty("[{host: c, port: x}]", "[{host: c}, {hots: d}]")
                        .key("windows", "[{from: 1, to: 2}]", "[{from: 3, to: 4}, {to: 9}]")
                        .live("servers", ObjectLists::getServers).live("windows", ObjectLists::getWindows),
                Shape.of("map-of-objects", ObjectMaps.class).key("note", "a", "b").key("tenants.standard.port", "81", "82")
                        .key("tenants.acme.host", "a", "b").key("tenants.acme.port", "83", "84").faulty("x")
                        .key("tenants.zenith.tags", "[t]", "[u, v]")
                        .live("names", maps -> maps.getTenants().keySet())
                        .live("standard.host", maps -> maps.of("standard", Server::getHost))
                        .live("standard.port", maps -> maps.of("standard", Server::getPort))
                        .live("acme.host", maps -> maps.of("acme", Server::getHost))
                        .live("acme.port", maps -> maps.of("acme", Server::getPort))
                        .live("zenith.tags", maps -> maps.of("zenith", Server::getTags)),
                Shape.of("special-collections", SpecialTypes.class).key("caseless.Accept", "a", "b").key("by-mode.fast", "1", "2")
                        .key("by-mode.safe", "3", "4").key("concurrent.a", "1", "2").key("concurrent.b", "3", "4")
                        .key("copy-on-write", LISTS).key("driver.ssl.mode", "on", "require")
                        .live("caseless", types -> types.getCaseless().get("ACCEPT")).live("byMode", SpecialTypes::getByMode)
                        .live("concurrent", SpecialTypes::getConcurrent).live("copyOnWrite", SpecialTypes::getCopyOnWrite)
                        .live("driver", types -> types.getDriver().getProperty("ssl.mode")),
                Shape.of("map-order", Ordered.class)
                        .key("rules", "{admin: deny, all: allow}", "{all: allow, admin: deny}", "{api: deny, all: allow}", "{all: deny}")
                        .live("rules", ordered -> new ArrayList<>(ordered.getRules().entrySet())),
                // A bean that is itself a map cannot be swapped, so during a refresh it is read one entry at a time.
                new Shape<Map<?, ?>>("map-bean", context -> context.getBean("mapBean", Map.class)).key("a", "1", "2")
                        .key("b", "3", "4").key("preset", "5", "6").live("a", map -> map.get("a"))
                        .live("preset", map -> map.get("preset")).liveAtRest("entries", map -> map),
                new Shape<>("properties-bean", context -> context.getBean("propertiesBean", Properties.class)).key("a", "x", "y")
                        .key("b.c", "z", "w").live("a", all -> all.getProperty("a")).liveAtRest("entries", all -> all));
    }
}
