(ns with-elle
  "Asks Elle whether histories of transactions on lists are strict serializable."
  (:require [clojure.edn :as edn]
            [clojure.string :as string]
            [elle.list-append :as list-append]
            [jepsen.history :as history]))

(defn event
  "Elle wants keywords for the steps of a transaction."
  [line]
  (update (edn/read-string line) :value (partial mapv #(update % 0 keyword))))

(defn -main [& files]
  (doseq [file files]
    (let [events (history/history (mapv event (string/split-lines (slurp file))))
          result (list-append/check {:consistency-models [:strict-serializable]} events)]
      (println (str file ": " ({true "valid", false "invalid"} (:valid? result) "unknown")))))
  (System/exit 0))
