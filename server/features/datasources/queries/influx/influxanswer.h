#pragma once

#include "features/datasources/queries/influx/influxtarget.h"

namespace mdash {

/// Frames out of the JSON that `/query` answers: a frame for each series and column with its tags as labels, or one table.
/// Fails with InvalidInput that carries InfluxDB's words, with BadGateway for what is no answer.
/// A chunked response is joined. A result that was cut gets a notice.
/// Older servers leave the mark `partial` on any series that they have joined from several chunks. For those, pass @p isInDoubt: if such a
/// series is the last one, and so may also have been cut, it is set to true instead.
[[nodiscard]] Result<Frames> parseInfluxAnswer(const std::string &body, int status, const InfluxTarget &target, bool *isInDoubt = nullptr);

/// Frames out of annotated CSV that `/api/v2/query` answers: one for each table, named by _measurement. The columns of the
/// group key are labels, the others are fields. With only _time and _value it is a series named by _field.
[[nodiscard]] Result<Frames> parseFluxAnswer(const std::string &body, int status, const InfluxTarget &target);

/// The options of a variable, each once: one column of each frame.
[[nodiscard]] std::vector<std::string> influxValues(const Frames &frames);

} // namespace mdash
