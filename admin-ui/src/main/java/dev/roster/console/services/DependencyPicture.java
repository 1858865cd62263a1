package dev.roster.console.services;

import dev.roster.api.registry.ServiceDependency;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service between those that depend on it, on the left, and those that it depends on, on the right. Measures are units of an
 * SVG that is 960 wide, with boxes of 240 by 40.
 *
 * @param arrows paths, each from a follower to what it follows
 * @param followers how many depend on it, drawn or not
 * @param followed on how many it depends, drawn or not
 */
record DependencyPicture(String service, int height, List<Box> boxes, List<String> arrows, int followers,
        int followed) {
    private static final Pattern PACKAGE = Pattern.compile("^[a-z0-9_.:]+\\.(?=[A-Z])");
    private static final int MAX_ON_A_SIDE = 12;
    private static final int MAX_LABEL_CHARACTERS = 26;
    private static final int BOX_WIDTH = 240;
    private static final int BOX_HEIGHT = 40;
    private static final int ROW_HEIGHT = 62;
    private static final int COLUMN_WIDTH = 360;

    /**
     * Somebody in the picture, with the upper left corner of the box.
     *
     * @param title the original name of a service that has one, else the name
     * @param service false for a caller that is no service
     * @param edge the dependency that connects it to the middle; null for the middle
     */
    record Box(String name, String title, boolean service, int x, int y, @Nullable ServiceDependency edge) {
        /** The title; if it does not fit, without the package of a Java interface, and then without its middle. */
        public String label() {
            int half = MAX_LABEL_CHARACTERS / 2;
            String text = title.length() <= MAX_LABEL_CHARACTERS ? title : PACKAGE.matcher(title).replaceFirst("");
            return text.length() <= MAX_LABEL_CHARACTERS
                    ? text
                    : text.substring(0, half - 1) + "…" + text.substring(text.length() - half);
        }
    }

    /** Draws the first of the dependencies from and to a service. */
    static DependencyPicture of(String service, List<ServiceDependency> all) {
        List<ServiceDependency> left = all.stream().filter(each -> each.service().equals(service)).toList();
        List<ServiceDependency> right = all.stream()
                .filter(each -> each.registered() && each.follower().equals(service)).toList();
        int height = Math.clamp(Math.max(left.size(), right.size()), 1, MAX_ON_A_SIDE) * ROW_HEIGHT;
        String title = Stream
                .concat(left.stream().map(DependencyPicture::serviceTitle),
                        right.stream().map(DependencyPicture::followerTitle))
                .findFirst().orElse(service);
        Box middle = new Box(service, title, true, COLUMN_WIDTH, top(0, 1, height), null);
        List<Box> boxes = new ArrayList<>(List.of(middle));
        List<String> arrows = new ArrayList<>();
        for (int i = 0; i < Math.min(left.size(), MAX_ON_A_SIDE); i++) {
            boxes.add(new Box(left.get(i).follower(), followerTitle(left.get(i)), left.get(i).registered(), 0,
                    top(i, left.size(), height), left.get(i)));
            arrows.add(arrow(boxes.getLast(), middle));
        }
        for (int i = 0; i < Math.min(right.size(), MAX_ON_A_SIDE); i++) {
            boxes.add(new Box(right.get(i).service(), serviceTitle(right.get(i)), true, 2 * COLUMN_WIDTH,
                    top(i, right.size(), height), right.get(i)));
            arrows.add(arrow(middle, boxes.getLast()));
        }
        return new DependencyPicture(service, height, boxes, arrows, left.size(), right.size());
    }

    /** How many are not drawn. */
    public int more() {
        return followers + followed - arrows.size();
    }

    /** The title of the service in the middle. */
    public String title() {
        return boxes.getFirst().title();
    }

    private static String serviceTitle(ServiceDependency edge) {
        return Objects.requireNonNullElse(edge.serviceOriginalName(), edge.service());
    }

    private static String followerTitle(ServiceDependency edge) {
        return Objects.requireNonNullElse(edge.followerOriginalName(), edge.follower());
    }

    private static int top(int index, int count, int height) {
        return (height - (Math.min(count, MAX_ON_A_SIDE) - 1) * ROW_HEIGHT - BOX_HEIGHT) / 2 + index * ROW_HEIGHT;
    }

    /** A curve that begins and ends level, and the two strokes of its head. */
    private static String arrow(Box from, Box to) {
        int start = from.x + BOX_WIDTH;
        int bend = (start + to.x) / 2;
        int y1 = from.y + BOX_HEIGHT / 2;
        int y2 = to.y + BOX_HEIGHT / 2;
        return String.format(Locale.ROOT, "M%d %d C%d %d %d %d %d %d h12 m-7 -4 l7 4 l-7 4", start, y1, bend, y1, bend,
                y2, to.x - 14, y2);
    }
}
