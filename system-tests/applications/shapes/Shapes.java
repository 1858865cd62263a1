package shapes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Compares refreshes with restarts. The arguments are the number of steps and the seed. Without the starter on the class
 * path it measures plain Spring Cloud. The exit code is 0 if it finds no fault, and 3 if it finds one.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Shapes {

    public static void main(String[] arguments) {
        int exitCode = 1;
        try {
            Findings findings = compare(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]));
            findings.print();
            exitCode = findings.hasFaults() ? 3 : 0;
        } catch (Throwable e) {
            e.printStackTrace();
        }
        System.exit(exitCode);
    }

    @SuppressWarnings("unchecked")
    private static Findings compare(int steps, long seed) throws ReflectiveOperationException {
        boolean kotlin = ClassUtils.isPresent("shapes.KotlinBeans", null);
        boolean starter = ClassUtils.isPresent("dev.roster.spring.config.RosterConfigEvent", null);
        List<Class<?>> beans = new ArrayList<>(
                List.of(PlainBeans.class, CollectionBeans.class, LifecycleBeans.class, ConsumerBeans.class));
        if (kotlin) {
            beans.add(Class.forName("shapes.KotlinBeans"));
        }
        List<Shape<?>> shapes = new ArrayList<>();
        for (Class<?> group : beans) {
            shapes.addAll((List<Shape<?>>) group.getDeclaredMethod("shapes").invoke(null));
        }
        shapes.add(propertySources(shapes));
        List<Class<?>> withHolders = new ArrayList<>(beans);
        if (starter) {
            withHolders.add(Holders.class);
        }
        if (starter && kotlin) {
            withHolders.add(Class.forName("shapes.KotlinHolders"));
        }
        return new Comparison(shapes, beans, starter ? new RunningWithRoster() : new Running()).run(withHolders, steps, seed);
    }

    /** All properties of the shapes in the environment, one in each line. */
    private static Shape<?> propertySources(List<Shape<?>> shapes) {
        Set<String> prefixes = shapes.stream().map(shape -> shape.name + ".").collect(Collectors.toSet());
        return new Shape<>("property-sources", context -> (ConfigurableEnvironment) context.getEnvironment())
                .live("environment", environment -> {
                    Map<String, Object> properties = new TreeMap<>();
                    for (PropertySource<?> source : environment.getPropertySources()) {
                        if (source instanceof EnumerablePropertySource<?> enumerable) {
                            for (String name : enumerable.getPropertyNames()) {
                                if (prefixes.contains(name.substring(0, name.indexOf('.') + 1))) {
                                    properties.putIfAbsent(name, source.getProperty(name));
                                }
                            }
                        }
                    }
                    return properties.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
                });
    }
}
