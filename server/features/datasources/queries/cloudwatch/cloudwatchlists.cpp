#include "features/datasources/queries/cloudwatch/cloudwatchlists.h"

#include "base/timeformat.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/cloudwatch/metrictarget.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "panels/upgrade/jsontree.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto awsRegions =
    "af-south-1 ap-east-1 ap-east-2 ap-northeast-1 ap-northeast-2 ap-northeast-3 ap-south-1 ap-south-2 ap-southeast-1 ap-southeast-2 "
    "ap-southeast-3 ap-southeast-4 ap-southeast-5 ap-southeast-6 ap-southeast-7 ca-central-1 ca-west-1 cn-north-1 cn-northwest-1 "
    "eu-central-1 eu-central-2 eu-north-1 eu-south-1 eu-south-2 eu-west-1 eu-west-2 eu-west-3 il-central-1 me-central-1 me-south-1 "
    "mx-central-1 sa-east-1 us-east-1 us-east-2 us-gov-east-1 us-gov-west-1 us-west-1 us-west-2"_L1;

constexpr auto awsNamespaces =
    "/aws/sagemaker/Endpoints /aws/sagemaker/InferenceComponents /aws/sagemaker/InferenceRecommendationsJobs "
    "/aws/sagemaker/ProcessingJobs /aws/sagemaker/TrainingJobs /aws/sagemaker/TransformJobs AWS/ACMPrivateCA AWS/AmazonMQ "
    "AWS/AmplifyHosting AWS/ApiGateway AWS/AppFlow AWS/AppRunner AWS/AppStream AWS/AppSync AWS/ApplicationELB AWS/Athena "
    "AWS/AutoScaling AWS/Backup AWS/Bedrock AWS/Bedrock/Agents AWS/Bedrock/Guardrails AWS/Billing AWS/Cassandra AWS/CertificateManager "
    "AWS/Chatbot AWS/ClientVPN AWS/CloudFront AWS/CloudHSM AWS/CloudSearch AWS/CodeBuild AWS/CodeGuruProfiler AWS/Cognito AWS/Connect "
    "AWS/DAX AWS/DDoSProtection AWS/DMS AWS/DX AWS/DataSync AWS/DocDB AWS/DynamoDB AWS/EBS AWS/EC2 AWS/EC2/API "
    "AWS/EC2CapacityReservations AWS/EC2Spot AWS/ECR AWS/ECS AWS/EFS AWS/EKS AWS/ELB AWS/EMRServerless AWS/ES AWS/ElastiCache "
    "AWS/ElasticBeanstalk AWS/ElasticGPUs AWS/ElasticInference AWS/ElasticMapReduce AWS/ElasticTranscoder AWS/EventBridge/Pipes "
    "AWS/Events AWS/FSx AWS/Firehose AWS/FraudDetector AWS/GameLift AWS/GatewayELB AWS/GlobalAccelerator AWS/GroundStation AWS/IVS "
    "AWS/IVSRealTime AWS/Inspector AWS/IoT AWS/IoTAnalytics AWS/IoTSiteWise AWS/KMS AWS/Kafka AWS/KafkaConnect AWS/Kendra AWS/Kinesis "
    "AWS/KinesisAnalytics AWS/KinesisVideo AWS/Lambda AWS/Lex AWS/Logs AWS/LookoutMetrics AWS/ML AWS/MWAA AWS/MediaConnect "
    "AWS/MediaConvert AWS/MediaLive AWS/MediaPackage AWS/MediaStore AWS/MediaTailor AWS/MemoryDB AWS/NATGateway AWS/Neptune "
    "AWS/NetworkELB AWS/NetworkFirewall AWS/NetworkManager AWS/NetworkMonitor AWS/OpsWorks AWS/Polly AWS/PrivateLinkEndpoints "
    "AWS/PrivateLinkServices AWS/Prometheus AWS/RDS AWS/Redshift AWS/Rekognition AWS/Robomaker AWS/Route53 AWS/Route53Resolver AWS/S3 "
    "AWS/SDKMetrics AWS/SES AWS/SNS AWS/SQS AWS/SWF AWS/SageMaker AWS/SageMaker/LabelingJobs AWS/Sagemaker/ModelBuildingPipeline "
    "AWS/Scheduler AWS/ServiceCatalog AWS/States AWS/StorageGateway AWS/Textract AWS/ThingsGraph AWS/Timestream AWS/Transfer "
    "AWS/TransitGateway AWS/Translate AWS/TrustedAdvisor AWS/Usage AWS/VPN AWS/WAF AWS/WAFV2 AWS/WorkSpaces AmazonMWAA "
    "ApplicationSignals CloudWatchSynthetics ContainerInsights ECS/ContainerInsights Glue"_L1;

/// Converts the older form, such as `dimension_values(region, namespace, metric, key, {filters})`.
Result<JsonDocument> awsVariableModel(const JsonValue &model)
{
    if (const std::string_view filters = trimmed(model["dimensionFilters"].string()); model["queryType"].isString()) // once stored as text
        return JsonDocument::parse(filters.empty() ? model.json()
                                                   : withMembersOfObject(model.json(), {{"dimensionFilters", std::string(filters)}}));
    const auto [function, list] =
        TRY(readVariableCall(model, {"regions", "statistics", "namespaces", "metrics", "dimension_keys", "dimension_values"}));
    const auto argument = [all = fromUtf8(list)](int first, int last) { return all.section(u',', first, last).trimmed().toStdString(); };
    const bool isOfValues = function == "dimension_values";
    JsonTree read = JsonTree::object({{"queryType", isOfValues                     ? "dimensionValues"
                                                    : function == "dimension_keys" ? "dimensionKeys"
                                                                                   : function}});
    for (int index = 0;
         const char *name : {isOfValues ? "region" : "namespace", isOfValues ? "namespace" : "region", "metricName", "dimensionKey"}) {
        read.set(name, argument(index, index));
        ++index;
    }
    return JsonDocument::parse(withMembersOfObject(read.json(), {{"dimensionFilters", argument(4, -1).empty() ? "{}" : argument(4, -1)}}));
}

/// ListMetrics takes only one value per dimension, so several are compared here.
Frames awsMetricOptions(const AwsPages &pages, std::string_view type, const std::string &key, const AwsDimensions &filters)
{
    const auto passes = [&filters](const AwsElement &dimension) {
        const auto filter = filters.find(dimension["Name"].text);
        return filter == filters.end() || std::ranges::any_of(filter->second, [&](const std::string &value) {
                   return value == "*" || value == dimension["Value"].text;
               });
    };
    std::set<std::string> options;
    for (const AwsElement *metric : awsMembers(pages, "Metrics")) {
        const std::vector<AwsElement> &dimensions = (*metric)["Dimensions"].children;
        if (type == "metrics")
            options.insert((*metric)["MetricName"].text);
        if (type == "metrics" || !std::ranges::all_of(dimensions, passes))
            continue;
        for (const AwsElement &dimension : dimensions) {
            if (type == "dimensionKeys" || dimension["Name"].text == key)
                options.insert(dimension[type == "dimensionKeys" ? "Name" : "Value"].text);
        }
    }
    return optionsFrame({options.begin(), options.end()});
}

/// No call lists namespaces, and a large account has too many metrics to read. It gets AWS's own, and those of the settings.
QueryStep listAwsNamespaces(const CloudWatchClient &client, const FormText &form, const QString &custom)
{
    constexpr std::size_t maxPages = 20;
    const auto read = [custom](const AwsPages &pages) {
        const bool isCut = !trimmed(pages.back()["NextToken"].text).empty();
        std::set<std::string> names;
        for (const QString &name : custom.split(u',') + (isCut ? QString(awsNamespaces).split(u' ') : QStringList()))
            names.insert(name.trimmed().toStdString());
        for (const AwsElement *metric : awsMembers(pages, "Metrics"))
            names.insert((*metric)["Namespace"].text);
        names.erase("");
        Frames frames = optionsFrame({names.begin(), names.end()});
        if (isCut)
            addWarning(frames, missingDataNotice(u"NextToken"_s));
        return frames;
    };
    return client.call("ListMetrics", form, read, maxPages);
}

bool isSelectedAlarm(const AwsElement &alarm, const MetricTarget &target, bool isByPrefix)
{
    const auto fits = [&alarm](const char *name, const std::string &wanted) { return wanted.empty() || alarm[name].text == wanted; };
    const auto isWanted = [&](const AwsElement &dimension) {
        const auto found = target.dimensions.find(dimension["Name"].text);
        return found != target.dimensions.end() &&
               (isByPrefix || std::ranges::count(found->second, dimension["Value"].text) + std::ranges::count(found->second, "*") > 0);
    };
    const std::vector<AwsElement> &dimensions = alarm["Dimensions"].children;
    return fits("Namespace", target.space) && fits("MetricName", target.name) &&
           (fits("Statistic", target.statistic) || fits("ExtendedStatistic", target.statistic)) &&
           (target.period == 0 || fits("Period", std::to_string(target.period))) &&
           ((isByPrefix && target.dimensions.empty()) ||
            (dimensions.size() == target.dimensions.size() && std::ranges::all_of(dimensions, isWanted)));
}

Frames alarmHistoryTable(const std::set<std::string> &alarms, const AwsPages &pages)
{
    using enum FieldType;
    Frame frame = emptyTable({{"time", Time}, {"title", String}, {"tags", String}, {"text", String}});
    for (const AwsElement *each : awsMembers(pages, "AlarmHistoryItems")) {
        const AwsElement &item = *each;
        if (const auto time = parseSqlTime(item["Timestamp"].text); time && alarms.contains(item["AlarmName"].text))
            appendRow(frame, *time, item["AlarmName"].text, item["HistoryItemType"].text, item["HistorySummary"].text);
    }
    return {std::move(frame)};
}

} // namespace

Result<QueryStep> cloudWatchVariable(const SourceQuery &asked)
{
    const JsonDocument document = TRY(awsVariableModel(asked.model));
    const JsonValue model = document.root();
    ModelReader reader(asked.query.refId);
    const std::string_view type = reader.choice("queryType", model["queryType"],
                                                {"regions", "statistics", "namespaces", "metrics", "dimensionKeys", "dimensionValues"});
    TRY(reader.done());
    if (type == "statistics")
        return optionsFrame({"Average", "Maximum", "Minimum", "Sum", "SampleCount", "IQM"});
    if (type == "regions" || type.empty()) {
        std::vector<std::string> regions{"default"};
        std::ranges::transform(QString(awsRegions).split(u' '), std::back_inserter(regions), &QString::toStdString);
        return optionsFrame(std::move(regions));
    }
    const std::string key(model["dimensionKey"].string()), account = textSetting(model["accountId"]);
    FormText form;
    form.addIfSet("Namespace", type == "namespaces" ? "" : model["namespace"].string());
    AwsDimensions filters;
    if (type == "dimensionValues") {
        if (key.empty())
            return Frames(); // as an editor leaves it
        filters = readAwsDimensions(model["dimensionFilters"]);
        filters.try_emplace(key, std::vector<std::string>{"*"});
        addAwsDimensions(form.addIfSet("MetricName", model["metricName"].string()), "Dimensions", filters);
    }
    if (!account.empty())
        form.add("IncludeLinkedAccounts", "true").addIfSet("OwningAccount", account == "all" ? "" : account);
    const CloudWatchClient client = TRY(CloudWatchClient::of(asked, model["region"].string()));
    if (type == "namespaces")
        return listAwsNamespaces(client, form, asked.settings["customMetricsNamespaces"].text());
    return client.call("ListMetrics", form,
                       [type, key, filters](const AwsPages &pages) { return awsMetricOptions(pages, type, key, filters); });
}

Result<QueryStep> cloudWatchAlarmHistory(const SourceQuery &asked)
{
    const JsonValue &model = asked.model;
    ModelReader reader(asked.query.refId);
    const bool isByPrefix = reader.flag("prefixMatching", model["prefixMatching"]);
    MetricTarget target = readMetricTarget(model, asked.query, reader);
    TRY(reader.done());
    if (textSetting(model["period"]).empty())
        target.period = isByPrefix ? 0 : 300;
    FormText form, history;
    if (isByPrefix)
        form.addIfSet("ActionPrefix", model["actionPrefix"].string()).addIfSet("AlarmNamePrefix", model["alarmNamePrefix"].string());
    history.add("StartDate", formatIsoTime(asked.query.range.from))
        .add("EndDate", formatIsoTime(asked.query.range.to))
        .add("MaxRecords", "100");
    const CloudWatchClient client = TRY(CloudWatchClient::of(asked, model["region"].string()));
    return client.call("DescribeAlarms", form.add("MaxRecords", "100"), [=](const AwsPages &pages) -> Result<QueryStep> {
        std::set<std::string> alarms;
        for (const AwsElement *alarm : awsMembers(pages, "MetricAlarms")) {
            if (isSelectedAlarm(*alarm, target, isByPrefix))
                alarms.insert((*alarm)["AlarmName"].text);
        }
        if (alarms.empty())
            return Frames();
        return client.call("DescribeAlarmHistory", FormText(history).addIfSet("AlarmName", alarms.size() == 1 ? *alarms.begin() : ""),
                           std::bind_front(alarmHistoryTable, alarms));
    });
}

} // namespace mdash
