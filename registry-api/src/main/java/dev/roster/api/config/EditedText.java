package dev.roster.api.config;

import java.util.List;

/**
 * The result of a {@link TextEditRequest}.
 *
 * @param content the new text
 * @param conflicts at how many places a merge has left both texts between marker lines
 * @param replaced how often a value was replaced
 * @param places the first of these places
 */
public record EditedText(String content, int conflicts, int replaced, List<Place> places) {

    public EditedText {
        places = List.copyOf(places);
    }

    /**
     * Where a replaced value stood.
     *
     * @param line from 1
     * @param left the text before it in its line, shortened
     * @param right the text after it
     */
    public record Place(int line, String left, String right) {}
}
