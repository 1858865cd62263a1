package dev.roster.spring.loadbalancer;

import dev.roster.api.config.BindingError;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ItemDeliveryRequest;
import dev.roster.api.watch.ConfigState;
import dev.roster.spring.config.ReportedItems;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** The versions of routing rules that this application has received and applied, for delivery reports. Thread-safe. */
final class RuleDeliveries implements ReportedItems {
    private final Map<String, ItemDeliveryRequest> items = new ConcurrentSkipListMap<>();
    private volatile Runnable listener = () -> {};

    /** Records a version; one with an error leaves the applied version as it is. */
    void received(ConfigState state, @Nullable String error) {
        ConfigItem item = state.item();
        ItemDeliveryRequest before = items.get(state.name());
        if (item == null) {
            items.remove(state.name());
        } else if (error == null) {
            items.put(state.name(), new ItemDeliveryRequest(state.name(), item.version(), item.version(), List.of()));
        } else {
            items.put(state.name(), new ItemDeliveryRequest(state.name(), item.version(),
                    before == null ? null : before.appliedVersion(),
                    List.of(new BindingError(null, StringUtils.truncate(error, 400)))));
        }
        if (!Objects.equals(before, items.get(state.name()))) {
            listener.run();
        }
    }

    @Override
    public List<ItemDeliveryRequest> deliveries() {
        return List.copyOf(items.values());
    }

    @Override
    public void onDelivery(Runnable changed) {
        listener = changed;
    }
}
