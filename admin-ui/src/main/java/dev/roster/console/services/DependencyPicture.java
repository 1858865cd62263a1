package dev.roster.console.services;

import dev.roster.api.registry.ServiceDependency;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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
    private static final int MAX_ON_A_SIDE = 12;
    private static final int MAX_LABEL_CHARACTERS = 26;
    private static final int BOX_WIDTH = 240;
    private static final int BOX_HEIGHT = 40;
    private static final int ROW_HEIGHT = 48;
    private static final int COLUMN_WIDTH = 360;

    /**
     * Somebody in the picture, with the upper left corner of the box.
     *
     * @param service false for a caller that is no service
     */
    record Box(String name, boolean service, int x, int y) {
        /** The name, with its middle left out if it does not fit. */
        public String label() {
            int half = MAX_LABEL_CHARACTERS / 2;
            return name.length() <= MAX_LABEL_CHARACTERS
                    ? name
                    : name.substring(0, half - 1) + "…" + name.substring(name.length() - half);
        }
    }

    /** Draws the first of the dependencies from and to a service. */
    static DependencyPicture of(String service, List<ServiceDependency> all) {
        List<ServiceDependency> left = all.stream().filter(each -> each.service().equals(service)).toList();
        List<ServiceDependency> right = all.stream()
                .filter(each -> each.registered() && each.follower().equals(service)).toList();
        int height = Math.clamp(Math.max(left.size(), right.size()), 1, MAX_ON_A_SIDE) * ROW_HEIGHT;
        Box middle = new Box(service, true, COLUMN_WIDTH, top(0, 1, height));
        List<Box> boxes = new ArrayList<>(List.of(middle));
        List<String> arrows = new ArrayList<>();
        for (int i = 0; i < Math.min(left.size(), MAX_ON_A_SIDE); i++) {
            boxes.add(new Box(left.get(i).follower(), left.get(i).registered(), 0, top(i, left.size(), height)));
            arrows.add(arrow(boxes.getLast(), middle));
        }
        for (int i = 0; i < Math.min(right.size(), MAX_ON_A_SIDE); i++) {
            boxes.add(new Box(right.get(i).service(), true, 2 * COLUMN_WIDTH, top(i, right.size(), height)));
            arrows.add(arrow(middle, boxes.getLast()));
        }
        return new DependencyPicture(service, height, boxes, arrows, left.size(), right.size());
    }

    /** How many are not drawn. */
    public int more() {
        return followers + followed - arrows.size();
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
