using Daytwo.Packages;

// One side does one job and prints what it arrived at. PackagesComparison in daytwo-bench measures the process.
var ct = CancellationToken.None;
Console.WriteLine(args switch
{
    ["ours", "kubernetes", var job, var kubeconfig] => await OurKubernetesJobs.Run(job, kubeconfig, ct),
    ["package", "kubernetes", var job, var kubeconfig] => await PackageKubernetesJobs.Run(job, kubeconfig, ct),
    _ => throw new ArgumentException("the arguments name no job; run './bench packages'"),
});
