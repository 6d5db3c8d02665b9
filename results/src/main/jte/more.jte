@import dev.ordeal.check.explain.Phrases
@import static dev.ordeal.report.Quantities.count
@param int rows
@param int max
@param String file = "history.jsonl"
@if(rows > max)
    <p class="note">${file} contains ${count(rows - max)} more.</p>
@endif
