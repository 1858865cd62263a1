package dev.roster.console.audit;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a workbook (Office Open XML, ECMA-376) of one sheet whose cells are all text, row by row.
 *
 * <p>CSV cannot say what a cell is: a spreadsheet would run {@code =…}, which anybody can put into the log by signing in under that
 * name, and would make a number of an id such as {@code 12e4}.
 */
final class TextSheet {

    static final String MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /** What Excel opens. */
    private static final int MAX_ROWS = 1_048_576;
    private static final int MAX_CELL_CHARACTERS = 32_767;

    private static final String MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private static final String PACKAGE = "http://schemas.openxmlformats.org/package/2006";
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /** What XML cannot carry is written as {@code _x0000_}, and so is an underscore that would be read as the beginning of that. */
    private static final Pattern ESCAPED = Pattern
            .compile("[\\x00-\\x08\\x0B-\\x1F\\uFFFE\\uFFFF]|_(?=x\\p{XDigit}{4})");

    private final ZipOutputStream zip;
    private int rows;

    TextSheet(OutputStream out) throws IOException {
        zip = new ZipOutputStream(out);
        begin("[Content_Types].xml", """
                <Types xmlns="%1$s/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                <Override PartName="/xl/workbook.xml" ContentType="%2$s.sheet.main+xml"/>
                <Override PartName="/xl/styles.xml" ContentType="%2$s.styles+xml"/>
                <Override PartName="/xl/worksheets/sheet1.xml" ContentType="%2$s.worksheet+xml"/>
                </Types>""".formatted(PACKAGE, "application/vnd.openxmlformats-officedocument.spreadsheetml"));
        begin("_rels/.rels", """
                <Relationships xmlns="%s/relationships">
                <Relationship Id="rId1" Type="%s/officeDocument" Target="xl/workbook.xml"/>
                </Relationships>""".formatted(PACKAGE, RELATIONS));
        begin("xl/_rels/workbook.xml.rels", """
                <Relationships xmlns="%1$s/relationships">
                <Relationship Id="rId1" Type="%2$s/worksheet" Target="worksheets/sheet1.xml"/>
                <Relationship Id="rId2" Type="%2$s/styles" Target="styles.xml"/>
                </Relationships>""".formatted(PACKAGE, RELATIONS));
        begin("xl/workbook.xml", """
                <workbook xmlns="%s" xmlns:r="%s">
                <sheets><sheet name="Roster" sheetId="1" r:id="rId1"/></sheets>
                </workbook>""".formatted(MAIN, RELATIONS));
        // Format 49 is "Text": a cell stays text also after somebody has edited it.
        begin("xl/styles.xml", """
                <styleSheet xmlns="%s">
                <fonts><font><sz val="11"/><name val="Calibri"/></font></fonts>
                <fills><fill><patternFill patternType="none"/></fill></fills><borders><border/></borders>
                <cellStyleXfs><xf/></cellStyleXfs><cellXfs><xf/><xf numFmtId="49" applyNumberFormat="1"/></cellXfs>
                <cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>
                </styleSheet>""".formatted(MAIN));
        begin("xl/worksheets/sheet1.xml", """
                <worksheet xmlns="%s">
                <sheetFormatPr defaultColWidth="24" defaultRowHeight="15"/><sheetData>""".formatted(MAIN));
    }

    int rowsLeft() {
        return MAX_ROWS - rows;
    }

    /** Adds a row. A text that is too long for a cell ends in an ellipsis. */
    void add(List<String> cells) throws IOException {
        rows++;
        write(cells.stream().map(TextSheet::cell).collect(Collectors.joining("", "<row>", "</row>")));
    }

    /** Ends the file, and closes the stream. No program opens one that lacks this end. */
    void finish() throws IOException {
        write("</sheetData></worksheet>");
        zip.close();
    }

    private static String cell(String text) {
        String fitting = text.length() > MAX_CELL_CHARACTERS ? text.substring(0, MAX_CELL_CHARACTERS - 1) + "…" : text;
        String carried = ESCAPED.matcher(fitting)
                .replaceAll(found -> "_x%04X_".formatted((int) found.group().charAt(0)));
        return "<c s=\"1\" t=\"inlineStr\"><is><t xml:space=\"preserve\">"
                + carried.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</t></is></c>";
    }

    private void begin(String part, String xml) throws IOException {
        zip.putNextEntry(new ZipEntry(part));
        write("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n" + xml);
    }

    private void write(String xml) throws IOException {
        zip.write(xml.getBytes(StandardCharsets.UTF_8));
    }
}
