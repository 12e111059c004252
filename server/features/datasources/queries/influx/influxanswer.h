#pragma once

#include "features/datasources/queries/influx/influxtarget.h"

namespace mdash {

/// Frames out of the JSON that `/query` answers: a frame for each series and column with its tags as labels, or one table.
/// Fails with InvalidInput that carries InfluxDB's words, with BadGateway for what is no answer.
[[nodiscard]] Result<Frames> parseInfluxAnswer(const std::string &body, int status, const InfluxTarget &target);

/// Frames out of annotated CSV that `/api/v2/query` answers: one for each table, named by _measurement. The columns of the
/// group key are labels, the others are fields. With only _time and _value it is a series named by _field.
[[nodiscard]] Result<Frames> parseFluxAnswer(const std::string &body, int status, const InfluxTarget &target);

/// The options of a variable, each once: one column of each frame.
[[nodiscard]] std::vector<std::string> influxValues(const Frames &frames);

} // namespace mdash
