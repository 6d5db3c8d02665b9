(ns with-knossos
  "Checks histories of one register with Knossos, and prints each verdict."
  (:require [clojure.edn :as edn]
            [clojure.string :as string]
            [knossos.competition :as competition]
            [knossos.model :as model]))

(defn event
  "Reads a line of EDN or of Jepsen's log. Knossos treats a read of nil as a read without a result, so
  the absent value becomes -1."
  [line]
  (let [{:keys [process type f value]}
        (if (string/starts-with? line "{")
          (edn/read-string line)
          (zipmap [:process :type :f :value]
                  (edn/read-string (str "[" (second (string/split line #" - ")) "]"))))]
    {:process process, :type type, :f (if (= f :delete) :write f)
     :value (cond (vector? value) (mapv #(or % -1) value)
                  (and (= f :read) (not= type :ok)) nil
                  :else (or value -1))}))

(defn history
  "An operation of unknown outcome stays open, since its completion may have an error for a value."
  [file]
  (->> (string/split-lines (slurp file))
       (remove string/blank?)
       (map event)
       (filterv #(not= :info (:type %)))))

(defn -main [& files]
  (doseq [file files]
    (let [result (competition/analysis (model/cas-register -1) (history file))]
      (println (str file ": " ({true "valid", false "invalid"} (:valid? result) "unknown")))))
  (System/exit 0))
