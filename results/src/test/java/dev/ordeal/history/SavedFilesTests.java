package dev.ordeal.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.text.Limits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file as people save it has the events of the clean file, or is refused with the cause. */
@Tag("checkers")
class SavedFilesTests {
  private static final String TABLE = "client,start,end,op,value\n";
  private static final String CLEAN = TABLE + "0,1,2,write,1\n1,3,4,read,1\n";

  @TempDir Path folder;

  /** A write of VALUE in each format. */
  static List<String> writes() {
    return List.of(
        "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":VALUE}\n",
        "[\n{\"start\":1,\"end\":2,\"f\":\"write\",\"value\":VALUE}]\n",
        "{\"history\":[\n{\"start\":1,\"end\":2,\"f\":\"write\",\"value\":VALUE}],\"seed\":1}\n",
        "; one\n{:process 0 :type :invoke :f :write :value VALUE}\n",
        "Running\n0 :invoke :write VALUE\n",
        "process;type;f;value\n0;invoke;write;VALUE\n");
  }

  private History read(byte[] bytes) throws IOException {
    return Histories.read(Files.write(folder.resolve("h"), bytes), ReadOptions.DETECT);
  }

  /** In the text, {@code /} between blanks ends a line, and {@code '} is a quote. */
  private History read(String text) throws IOException {
    return read(text.replace(" / ", "\n").replace('\'', '"').getBytes(UTF_8));
  }

  private static byte[] zipped(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @MethodSource("writes")
  void encodings_and_line_ends_make_no_difference(String write) throws IOException {
    // Long enough for characters to be cut where a buffer ends.
    String value = "ü€😀a".repeat(15_000);
    String text = write.replace("VALUE", "\"" + value + "\"");
    for (String name : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        String mark = name.startsWith("UTF-32") || end.length() == 2 ? "\ufeff" : "";
        History history = read((mark + text.replace("\n", end)).getBytes(Charset.forName(name)));

        assertThat(history.events().get(0).operation().value()).as(name).isEqualTo(value);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("writes")
  void a_code_page_is_refused(String write) {
    assertThatThrownBy(() -> read(write.replace("VALUE", "\"für\"").getBytes(ISO_8859_1)))
        .hasMessageEndingWith(
            ":" + write.lines().count() + ": the text is not UTF-8; save the file as UTF-8");
  }

  @ParameterizedTest
  @MethodSource("writes")
  void every_format_has_the_limits(String write) {
    assertThatThrownBy(() -> read(write.replace("VALUE", "9".repeat(100_000))))
        .hasMessageEndingWith(Limits.TOO_MANY_DIGITS);
    assertThatThrownBy(() -> read(write.replace("VALUE", "[".repeat(100_000))))
        .hasMessageEndingWith("nested more than 256 deep");
    byte[] longLine = write.replace("VALUE", "\"" + "a".repeat(17 << 20) + "\"").getBytes(UTF_8);
    assertThatThrownBy(() -> read(longLine)).hasMessageContaining("is longer than 16");
  }

  @Test
  void a_json_record_of_many_small_objects_is_refused_before_it_fills_the_heap() {
    for (String write :
        List.of(writes().get(1), "{'process':0,'type':'invoke','f':'write','value':VALUE}")) {
      assertThatThrownBy(() -> read(write.replace("VALUE", "[" + "{},".repeat(600_000) + "{}]")))
          .hasMessageEndingWith(Limits.TOO_MANY_COLLECTIONS);
    }
  }

  @Test
  void what_is_unpacked_has_a_limit() {
    assertThatThrownBy(() -> read(zipped(CLEAN + " ".repeat(8 << 20))))
        .hasMessageStartingWith("it unpacks to more than 200 times its size");
  }

  @Test
  void the_list_around_all_records_may_be_longer_than_a_record() throws IOException {
    String record = "{'start':1,'end':2,'f':'write','value':'" + "a".repeat(1 << 20) + "'},";

    assertThat(read("{'history':[" + record.repeat(17) + "]}").calls()).hasSize(17);
  }

  @Test
  void reading_ends_when_the_time_is_up() throws IOException {
    Path file = Files.writeString(folder.resolve("h"), CLEAN + "\n".repeat(1 << 20));

    assertThatThrownBy(() -> Histories.read(file, ReadOptions.DETECT, Duration.ZERO))
        .isInstanceOf(InterruptedIOException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sep=; / client;start;end;op;value / 0;1;2;write;1 / 1;3;4;read;1 / ;;;; / ",
        "Run 12, monday /  / Client,Start,End,Op,Value, / 0,1,2,write,1, / 1,3,4,read,1,, / ",
        ",client,start,end,op,value,Größe / 0,0,1,2,write,1,x / 1,1,3,4,read,1,x / ",
        ";client;start;end;op;value / ;0;0,5;1,5;write;1 / ;1;10,5;1000,5;read;1 / ",
        "'client', 'start', 'end', 'op', 'value' / '0', '1', '2', 'write', '1' / 1, 3, 4, read, 1",
        "client|start|end|op|value / 0|1|2|write|1 / client|start|end|op|value / 1|3|4|read|1 / ",
        "client,start (s),end_s,op,value,note / 0,1,2,write,1,'a, / b' / 1,3,4,read,1,'5''' / ",
        "client,start,end,op,value / 0,2024-01-01T11:00:01+0100,2024-01-01 10:00:02 UTC,write,1"
            + " / 1,01.01.2024 10:00:03Z,2024/01/01 09:00:04.5 -0100,read,1 / ",
        "time,process,type,f,value / 3,1,invoke,read,NULL / 4,1,ok,read,1 / 1,0,invoke,write,1"
            + " / 2,0,ok,write,1 / ",
        "\033[32m0 :invoke :write 1\033[0m / 0 :ok :write 1 / 1 :invoke :read nil\033[0m"
            + " / 1 :ok :read 1 / {:valid? true, /  :op {:process 1, :type :ok, /  :type :ok, :f :read}} / "
      })
  void has_the_events_of_the_clean_file(String text) throws IOException {
    assertThat(withoutTimes(read(text))).isEqualTo(withoutTimes(read(CLEAN)));
  }

  private static List<String> withoutTimes(History history) {
    List<String> events = new ArrayList<>();
    history
        .events()
        .forEach(each -> events.add(each.process() + " " + each.type() + each.operation()));
    return events;
  }

  @Test
  void events_at_the_same_time_overlap_when_they_are_ordered() throws IOException {
    History history =
        read(
            "time,process,type,f,value / 2,1,invoke,read, / 3,1,ok,read, / 1,0,invoke,write,1"
                + " / 2,0,ok,write,1 / ");

    assertThat(history.events()).extracting(Event::process).containsExactly(0, 1, 0, 1);
  }

  @Test
  void blanks_count_within_quotes_and_the_client_is_optional() throws IOException {
    History history = read("start,end,op,value / 1,2,write,'x ' / 3,4,read, x  / ");

    assertThat(history.events())
        .extracting(each -> each.operation().value())
        .containsExactly("x ", "x ", null, "x");
  }

  /** {@code H} stands for the usual header, and the last line gets its end. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          H0,1,2,write,5' disk / 1,3,4,read,3' disk | 2: the quote in the cell
          H0,1,2,write,'5 / 1,3,4,read,1 | 2: a quote in this row is not closed
          H0,1,2,write,'5 / 1,3,4,read,1 / 1,5,6,read,3' | 2: a quote in this row is only closed in a later one
          start,end,op,value,value / 1,2,write,1,x | 1: the column "value" is there twice
          start,end,op,value,Value / 1,2,write,1,x | 2: "value" and "Value" are the same field
          client,start,duration,op,value / 0,1,2,write,1 | 1: there is no column "end"
          wer,von,bis,was / 0,1,2,write | 1: no line is an operation of a log, and no row names
          0,1,2,write,1 / H1,3,4,read,1 | 1: this row looks like data
          H0,01/02/2024 10:00,01/02/2024 10:01,write,1 | 2: "start" is "01/02/2024 10:00"; it must be
          H0,'1,250','1,251',write,1 | 2: "start" is "1,250"; it must be
          H0,998,999,write,1 / 1,1.000,1.001,read,1 | 3: the point in 1.000 seems to group thousands
          H0,1,2,write,1 / 1,2024-01-01 10:00,2024-01-01 10:01,read,1 | 3: "start" is a date without a zone, but a number before
          start_ms,end_us,op,value / 1,2000,write,1 | 2: "start_ms" is 1 and "end_us" is 2000
          start,end,response,op,value / 1,n/a,7,write,1 | 2: "end" is "n/a"
          time,process,type,f,value / ten,0,invoke,read, / ten,1,invoke,read, | 2: "time" is "ten"
          time,process,type,f,value / 2,0,invoke,read, / 1,0,ok,read, | 3: the time of client 0 goes back
          start,end,op,wert / 1,2,write,1 | 2: no write has a value; it must be in the field "value"; not read: "wert"
          {:process 0 :type :invoke :f :write :val 1} | 1: no write has a value
          {:process 0 :type :invoke :f :read :time 5} / {:process 1 :type :invoke :f :read :time 1} / {:process 1 :type :ok :f :read :time 2} | 3: by its :time, this operation ended before
          0 :invoke :read nil / 0\u00a0:ok\u00a0:read\u00a01 | 2: the line has no-break spaces
          0 :invoke :read nil / 0,:ok,:read,1 | 2: the line looks like an operation
          0 :invoke :read nil / INFO other - c1 :invoke :read nil | 2: the line looks like an operation
          // run 12 / {'process':0,'type':'invoke','f':'read'} | 1: this line is no part of a history
          {'a':[{'start':1,'end':2,'f':'read'}],'b':[{'start':1,'end':2,'f':'read'}]} | 1: there is a second list
          PK\003\004 sheet | 1: the file is a workbook
          """)
  void is_refused_with_the_cause(String text, String message) {
    assertThatThrownBy(() -> read(text.replace("H", TABLE) + "\n"))
        .isInstanceOf(MalformedHistoryException.class)
        .hasMessageContaining("h:" + message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          start,end,op,register,value / 1,2,write,x,1 | not read: "register"
          {'start':1,'end':2,'input':{'op':'put','slot':'x','value':1}} | not read: "slot"
          {'index':0,'time':0,'process':0,'type':'invoke','f':'read','value':null,'slot':1} | not read: "slot"
          {:process 0 :type :invoke :f :read :slot 1} | not read: ":slot"
          Title / H0,1,2,write,1 | the lines above it were not read
          H0,1,2,write,1234 / 1,3,4,read,12 | 3: the last line has no end
          H0,1,2,write,1234 / 1,3,4,re | 3: the last line was cut off
          H0,1,2,write,1.23457E+17 | looks rounded by a spreadsheet
          H0,7,7,write,1 / 1,7,7,read,1 | 2 operations have only one time
          index,time,process,type,f / 0,2,0,invoke,read / 1,1,0,ok,read | 3: the time goes back
          time,process,type,f / ten,0,invoke,read | only the order of the file counts
          """)
  void has_a_note(String text, String note) throws IOException {
    assertThat(read(text.replace("H", TABLE)).notes()).anyMatch(each -> each.contains(note));
  }
}
