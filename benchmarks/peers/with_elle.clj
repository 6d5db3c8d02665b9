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

(defn completed
  "Elle wants a completion for each transaction, so those that never ended get an unknown outcome."
  [events]
  (let [latest (vals (into {} (map (juxt :process identity)) events))
        open (filter #(= :invoke (:type %)) latest)
        {:keys [index time]} (peek events)]
    (into events (map-indexed #(assoc %2 :type :info :index (+ index 1 %1) :time time) open))))

(defn -main [& files]
  (doseq [file files]
    (let [events (history/history (completed (mapv event (string/split-lines (slurp file)))))
          result (list-append/check {:consistency-models [:strict-serializable]} events)]
      (println (str file ": " ({true "valid", false "invalid"} (:valid? result) "unknown")))))
  (System/exit 0))
