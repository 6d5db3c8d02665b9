/* Shows the merged log: unpacks it, filters it, and keeps only a few hundred lines in the page. */
"use strict";
(function () {
  var view = document.getElementById("log-view");
  if (!view) {
    return;
  }
  var PAGE = 300;
  var RANK = { DEBUG: 0, INFO: 1, WARN: 2, ERROR: 3 };
  var box = document.getElementById("log-lines");
  var all = [];
  var matching = [];

  function field(name) {
    return document.getElementById("log-" + name) || {};
  }

  function filter() {
    var node = field("node").value;
    var level = Number(field("level").value);
    var text = field("text").value.toLowerCase();
    var clients = field("clients").checked;
    var from = field("whole").checked ? -Infinity : Number(view.dataset.from);
    var to = field("whole").checked ? Infinity : Number(view.dataset.to);
    matching = all.filter(function (line) {
      if (line.at < from || line.at > to) {
        return false;
      }
      if (line.level === "FAULT") {
        return true;
      }
      if (node && line.node !== node) {
        return false;
      }
      return line.level === "CLIENT" ? clients : RANK[line.level] >= level &&
        (!text || (line.text + " " + line.thread + " " + line.more).toLowerCase().includes(text));
    });
    field("count").textContent = matching.length.toLocaleString("en") + " of " +
      all.length.toLocaleString("en") + " lines";
  }

  function add(parent, tag, text) {
    var child = parent.appendChild(document.createElement(tag));
    child.textContent = text;
    return child;
  }

  function row(line) {
    var div = add(box, "div", "");
    div.className = line.level;
    add(div, "span", (line.at / 1e6).toFixed(3) + " " + (line.node ? line.node + " " : ""));
    div.append((line.level in RANK && line.level !== "INFO" ? line.level + " " : "") + line.text);
    if (line.thread) {
      add(div, "small", "  [" + line.thread + "]");
    }
    if (line.more) {
      var details = add(div, "details", "");
      add(details, "summary", "more");
      details.append(line.more);
    }
    return div;
  }

  function turn(words, index) {
    add(box, "button", words).addEventListener("click", function () { show(index); });
  }

  /* Shows the lines around one, and returns its element. */
  function show(index) {
    var first = Math.max(0, index - PAGE);
    var end = Math.min(matching.length, index + PAGE);
    var chosen = null;
    box.textContent = "";
    if (first > 0) {
      turn(first.toLocaleString("en") + " earlier lines", first);
    }
    for (var i = first; i < end; i++) {
      var div = row(matching[i]);
      chosen = i === index ? div : chosen;
    }
    if (end < matching.length) {
      turn((matching.length - end).toLocaleString("en") + " later lines", end);
    }
    box.scrollTop = chosen ? chosen.offsetTop - box.clientHeight / 2 : 0;
    return chosen;
  }

  /* The lines just before the failure come first. */
  function refresh() {
    filter();
    var to = Number(view.dataset.to);
    show(Math.max(0, matching.filter(function (line) { return line.at <= to; }).length - 1));
  }

  function jump(link) {
    var at = Number(link.dataset.logAt);
    var text = link.closest("li").querySelector("code").textContent;
    field("node").value = field("text").value = "";
    field("level").value = "0";
    field("whole").checked = field("whole").checked || at < Number(view.dataset.from);
    filter();
    var same = matching.findIndex(function (line) { return line.at === at && line.text === text; });
    var chosen = show(same >= 0 ? same : matching.findIndex(function (line) { return line.at >= at; }));
    if (chosen) {
      chosen.classList.add("chosen");
    }
  }

  function decode(text) {
    var at = 0;
    return text.split("\u0002").slice(0, -1).map(function (entry) {
      var part = entry.split("\u0001");
      at += Number(part[0]);
      return { at: at, node: part[1], level: part[2], thread: part[3], text: part[4], more: part[5] };
    });
  }

  var binary = atob(field("data").textContent.trim());
  var bytes = new Uint8Array(binary.length);
  for (var i = 0; i < binary.length; i++) {
    bytes[i] = binary.charCodeAt(i);
  }
  var stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
  new Response(stream).text().then(function (text) {
    all = decode(text);
    view.hidden = false;
    view.querySelector(".tools").addEventListener("input", refresh);
    document.querySelectorAll("[data-log-at]").forEach(function (link) {
      link.addEventListener("click", function () { jump(link); });
    });
    refresh();
    document.documentElement.dataset.log = String(all.length);
  }).catch(function (failure) {
    window.dispatchEvent(new ErrorEvent("error", { message: String(failure) }));
  });
})();
