package dev.roster.console.canary;

import dev.roster.api.canary.CallSummary;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * A line chart of one measure, in an SVG of 290 by 80 units whose bottom is zero.
 *
 * @param measure the last part of its title's key
 * @param top the value at the top
 * @param lines one path for each series
 */
public record CallChart(String measure, double top, List<String> lines) {
    public static final double WIDTH = 290;
    private static final double HEIGHT = 80;

    /**
     * Draws a measure. A point without calls leaves a gap.
     *
     * @param withLast whether the measure has a meaning for the last point, which is still filling
     */
    public static CallChart of(String measure, List<List<CallSummary>> series, boolean withLast,
            ToDoubleFunction<CallSummary> value) {
        double highest = series.stream().flatMap(List::stream)
                .filter(point -> point.calls() > 0).mapToDouble(value).reduce(1, Math::max);
        double unit = Math.pow(10, Math.floor(Math.log10(highest)));
        double top = Math.ceil(highest / unit) * unit;
        return new CallChart(measure, top, series.stream()
                .map(points -> line(points, withLast, point -> value.applyAsDouble(point) / top)).toList());
    }

    private static String line(List<CallSummary> points, boolean withLast, ToDoubleFunction<CallSummary> height) {
        StringBuilder path = new StringBuilder();
        String stroke = "m-%1$d 0h%1$d".formatted(Math.clamp(Math.round(WIDTH / points.size() / 2), 1, 3));
        for (int i = 0; i < points.size() - (withLast ? 0 : 1); i++) {
            if (points.get(i).calls() > 0) {
                // The short stroke makes a single point visible.
                String segment = i > 0 && points.get(i - 1).calls() > 0 ? "L%.0f %.1f" : "M%.0f %.1f" + stroke;
                path.append(String.format(Locale.ROOT, segment, i * WIDTH / (points.size() - 1),
                        HEIGHT * (1 - height.applyAsDouble(points.get(i)))));
            }
        }
        return path.toString();
    }
}
