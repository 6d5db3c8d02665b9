@import dev.ordeal.check.explain.Phrases
@import static dev.ordeal.check.explain.Phrases.number
@param int rows
@param int max
@param String file = "history.jsonl"
@if(rows > max)
    <p class="note">${file} contains ${number(rows - max)} more.</p>
@endif
